// Tests the code editor in a real browser: key bindings, undo, completion and error markers.

import { completionStatus } from '@codemirror/autocomplete';
import { EditorView } from '@codemirror/view';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { userEvent } from 'vitest/browser';
import { CodeEditor } from '../../../../src/tools/runner/code-editor.ts';
import { FILE_NAMES } from '../../../../src/tools/runner/file-names.ts';

let editor: CodeEditor;
let code = '';
let explained: string | undefined;
let runs = 0;

function open(text: string, cursor = text.length): Element {
  code = text;
  runs = 0;
  document.body.innerHTML = '<div></div><p id="keys">Keys</p><button>Next</button>';
  editor = new CodeEditor({
    parent: document.querySelector('div') as HTMLElement,
    code,
    selection: { anchor: cursor, head: cursor },
    label: 'Your code',
    describedBy: 'keys',
    names: () => FILE_NAMES,
    onchange: (changed) => {
      code = changed;
    },
    onname: (known) => {
      explained = known?.name;
    },
    onrun: () => runs++,
  });
  editor.focus();
  return document.querySelector('.cm-content') as Element;
}

afterEach(() => editor.destroy());

test('Enter keeps the indentation, and a closing brace dedents', async () => {
  // CodeMirror stops parsing after 20 ms, and does not indent a line that it has not parsed.
  const clock = vi.spyOn(Date, 'now').mockReturnValue(Date.now());
  onTestFinished(() => clock.mockRestore());
  open('function open(files) {');
  await userEvent.keyboard('{Enter}return 1;{Enter}}');
  expect(code).toBe('function open(files) {\n  return 1;\n}');
});

test('Tab moves focus, indents after typing, and moves focus again after Escape', async () => {
  const content = open('');
  await userEvent.keyboard('{Tab}');
  expect(document.activeElement?.textContent).toBe('Next');
  editor.focus();
  await userEvent.keyboard('1{Tab}2');
  expect(code).toBe('1 2');
  await userEvent.keyboard('{Escape}');
  expect(document.activeElement).toBe(content);
  await userEvent.keyboard('{Tab}');
  expect(document.activeElement?.textContent).toBe('Next');
});

test('Control+Enter runs the code without changing it', async () => {
  open('let a;');
  await userEvent.keyboard('{Control>}{Enter}{/Control}');
  expect([runs, code]).toEqual([1, 'let a;']);
});

test('undo restores replaced code', async () => {
  open('mine');
  editor.replaceAll('the solution');
  expect(code).toBe('the solution');
  await userEvent.keyboard('{Control>}z{/Control}');
  expect(code).toBe('mine');
});

test('a name is suggested after a dot, accepted with Tab, and documented', async () => {
  open('const log = files.open(name);\nlog');
  await userEvent.keyboard('.app');
  // The list appears while a source is still pending, and Tab indents until all have answered.
  const view = EditorView.findFromDOM(document.querySelector('.cm-editor')!)!;
  await expect.poll(() => completionStatus(view.state)).toBe('active');
  expect(document.querySelectorAll('.cm-tooltip-autocomplete li')).toHaveLength(1);
  await new Promise((resolve) => setTimeout(resolve, 100)); // a list that has just come takes no key
  await userEvent.keyboard('{Tab}');
  expect(code.split('\n')[1]).toBe('log.append');
  expect(explained).toBe('append');
});

test('an error is shown below its line and announced, until the line is changed', async () => {
  const content = open('let a;\nlet b;\nlet c;', 10);
  editor.markWrong({ line: 2, message: 'No b.' });
  editor.markCurrent(3);
  expect(content.querySelector('.cm-wrong')?.textContent).toBe('let b;');
  expect(content.querySelector('.cm-wrong + .cm-message')?.textContent).toBe('No b.');
  expect(document.querySelector('[aria-live]')?.textContent).toBe('Line 2: No b.');
  expect(content.querySelector('.cm-current')?.textContent).toBe('let c;');
  await userEvent.keyboard('x');
  expect(content.querySelector('.cm-message')).toBeNull();
  expect(content.querySelector('.cm-current')?.textContent).toBe('let c;');
  editor.markCurrent(undefined);
  editor.markWrong({ line: 99, message: 'There is no such line.' });
  expect(content.querySelector('.cm-current, .cm-wrong')).toBeNull();
});

test('selects a line, or the last line if the number is too large', () => {
  open('let a;\nlet b;', 0);
  editor.select(2);
  expect(String(getSelection())).toBe('let b;');
  editor.select(9);
  expect(String(getSelection())).toBe('let b;');
});
