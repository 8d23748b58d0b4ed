<script lang="ts">
// The code editor. It starts as a plain text area, which works without scripts. CodeMirror
// (code-editor.ts) loads on hover or focus and takes over the text. If loading fails, the text area
// remains in use.
import { onMount, untrack } from 'svelte';
import type { CodeEditor } from './code-editor.ts';
import type { KnownName } from './known-names.ts';
import type { WrongLine } from './line-marks.ts';

interface Props {
  code: string;
  /** The accessible name of the editor. */
  label: string;
  /** A line with an error, and its message. */
  wrong?: WrongLine | undefined;
  /** The line that is currently executing, for example in a figure. */
  currentLine?: number | undefined;
  /** The API available to the code, for completions and documentation at the cursor. */
  names?: readonly KnownName[] | undefined;
  /** Makes the editor fill the height of its parent, which must be a flex column. */
  fills?: boolean;
  onrun: () => void;
}
let {
  code = $bindable(),
  label,
  wrong,
  currentLine,
  names = [],
  fills = false,
  onrun,
}: Props = $props();

const uid = $props.id();
let area: HTMLTextAreaElement | undefined = $state();
let place: HTMLElement;
let editor: CodeEditor | undefined = $state.raw();
/** Code that was replaced before CodeMirror loaded, kept for its undo history. */
let replaced: string | undefined;
let loading: Promise<CodeEditor | undefined> | undefined;
let known: KnownName | undefined = $state.raw();
const lines = $derived(code.split('\n'));
const example = $derived(names.find(({ name }) => untrack(() => code).includes(name)) ?? names[0]);

onMount(() => {
  if (area?.matches(':hover, :focus')) load();
  return () => editor?.destroy();
});

$effect(() => editor?.follow(code));
// Marking a line needs CodeMirror, even if the reader has only pressed Run.
$effect(() => {
  if (wrong !== undefined || currentLine !== undefined || fills) load();
});
$effect(() => editor?.markWrong(wrong));
$effect(() => editor?.markCurrent(currentLine));
$effect(() => {
  if (fills) untrack(() => editor)?.reveal();
});

export function focus(): void {
  (editor ?? area)?.focus();
}

/** Focuses the editor and selects a line. */
export async function select(line: number): Promise<void> {
  (editor ?? (await load()))?.select(line);
}

/** Replaces all code. The replacement can be undone. */
export function replaceAll(text: string): void {
  if (!editor) {
    replaced ??= code;
    code = text;
    area?.focus(); // triggers loading of CodeMirror
  }
  editor?.replaceAll(text);
}

function load(): Promise<CodeEditor | undefined> {
  loading ??= import('./code-editor.ts').then(takeOver, () => {
    loading = undefined; // retry on next use
    return undefined;
  });
  return loading;
}

function takeOver({ CodeEditor }: typeof import('./code-editor.ts')): CodeEditor {
  const hasFocus = area !== undefined && document.activeElement === area;
  editor = new CodeEditor({
    parent: place,
    code: replaced ?? code,
    selection: hasFocus && replaced === undefined ? selectionOf(area) : { anchor: 0, head: 0 },
    label,
    describedBy: `${uid}-keys`,
    names: () => names,
    onchange: (text) => (code = text),
    onname: (name) => (known = name),
    onrun: () => onrun(),
  });
  if (hasFocus) editor.focus();
  return editor;
}

function selectionOf(area: HTMLTextAreaElement | undefined) {
  return { anchor: area?.selectionStart ?? 0, head: area?.selectionEnd ?? 0 };
}

function onkeydown(event: KeyboardEvent): void {
  if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return;
  event.preventDefault();
  onrun();
}
</script>

<div class={['editor', { fills }]} bind:this={place}>
  {#if !editor}
    <!-- An invisible copy of the code, which sizes the text area and numbers its wrapped lines. -->
    <div class="numbers" aria-hidden="true">
      {#each lines as line, index (index)}<span data-line={line}></span>{/each}
    </div>
    <textarea
      aria-label={label}
      aria-describedby="{uid}-keys"
      spellcheck="false"
      autocapitalize="off"
      autocorrect="off"
      autocomplete="off"
      bind:value={code}
      bind:this={area}
      onpointerover={load}
      onfocus={load}
      {onkeydown}></textarea>
  {/if}
</div>
{#if names.length > 0}
  <p class={['explained', 'ui-note', { fills, known }]}>
    {#if known}<code>{known.signature}</code> {known.message}{:else}Put the cursor on a name such as
      <code>{example?.name}</code> to see what it does.{/if}
  </p>
{/if}
<p class={['keys', 'ui-note', { fills }]} id="{uid}-keys">
  JavaScript or TypeScript. <kbd>Ctrl</kbd> + <kbd>Enter</kbd> runs the code, and <kbd>Escape</kbd>
  stops it. <kbd>Tab</kbd> accepts a suggestion or indents. To leave the editor, press
  <kbd>Escape</kbd>
  and then <kbd>Tab</kbd>.
</p>

<style>
.editor {
  --editor-height: 80svh;
  --gutter: calc(3ch + 2 * var(--space-2));

  display: grid;
  grid-template-columns: minmax(0, 1fr);
  max-height: var(--editor-height);
  overflow: hidden auto;
  overflow-anchor: none; /* otherwise the page jumps when CodeMirror replaces the text area */
  background: var(--ground);
  border-bottom: var(--stroke) solid var(--ink);
  font-family: var(--font-mono);
  font-size: 1rem; /* with a smaller size, phones zoom in when the editor gets the focus */
  line-height: 1.5;
  font-variant-ligatures: none;
}

.editor > :global(.cm-editor) {
  min-width: 0;
  min-height: 0;
}

.numbers,
.editor textarea {
  grid-area: 1 / 1;
  min-height: calc(12rem + 2 * var(--space-2));
  padding: var(--space-2) var(--space-2) calc(var(--space-2) + 1lh)
    calc(var(--gutter) + var(--space-1));
  white-space: pre-wrap;
  overflow-wrap: break-word;
  tab-size: 2;
}

.numbers {
  display: flex;
  flex-direction: column;
  counter-reset: line;
  color: var(--ink-soft);
  pointer-events: none;
}

.numbers span {
  min-height: 1lh;
  counter-increment: line;
}

.numbers span::before {
  float: left;
  width: 3ch;
  margin-inline-start: calc(var(--space-2) - var(--gutter) - var(--space-1));
  content: counter(line);
  text-align: end;
}

.numbers span::after {
  content: attr(data-line);
  visibility: hidden;
}

.editor:has(:focus-visible) {
  outline: 2.5px solid var(--accent);
  outline-offset: 2px;
}

.editor textarea:focus-visible {
  outline: none;
}

.editor textarea {
  resize: none;
  overflow: hidden;
  background: none;
  border: 0;
  font: inherit;
}

.explained,
.keys {
  margin: var(--space-2) 0 0;
}

.explained {
  min-height: 2lh;
  font-size: var(--text-ui);
}

.explained code {
  color: var(--ink);
  font-family: var(--font-mono);
}

/* On tablets and phones, the code uses the full width of the exercise. */
@media (width < 64rem) {
  .editor {
    margin-inline: calc(-1 * var(--space-6));
  }
}

@media (max-width: 45em) {
  .editor {
    margin-inline: calc(-1 * var(--space-4));
  }
}

.editor.fills {
  --editor-height: none;
  flex: 1;
  grid-template-rows: minmax(0, 1fr);
  min-height: 6rem;
  margin: 0;
  border-bottom: 1px solid var(--line);
}

p.fills {
  box-sizing: content-box;
  flex: none;
  min-height: 2lh;
  margin: 0;
  padding: var(--space-1) var(--space-4);
  font-size: var(--text-label);
  line-height: 1.35;
}

p.fills :is(code, kbd) {
  line-height: 1;
}

/* The focus ring is drawn inside, because the editor touches the edges of the window. */
.editor.fills:has(:focus-visible) {
  outline-offset: -2.5px;
}

@media (pointer: fine) {
  .editor.fills {
    font-size: 0.875rem;
  }

  /* To save height, the documentation and the list of keys take turns. */
  .explained.fills:not(.known),
  .known + .keys.fills {
    display: none;
  }
}

@media (height < 30rem) {
  p.fills {
    display: none;
  }
}

@media (pointer: coarse) {
  .keys {
    display: none;
  }
}
</style>
