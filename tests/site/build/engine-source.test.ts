import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { declaredTypes, findEmitters, typedObjectsIn } from '../../../src/build/engine-scan.mjs';
import { highlightLines } from '../../../src/site/source/highlight.mjs';

const emitters = findEmitters('.');

describe('finding the line that emits an event', () => {
  test('handles every form that the engine uses', () => {
    const text = [
      'this.trace?.({ type: "a", size });',
      'this.#options.trace?.({',
      '  size,',
      '  type: "b",',
      '});',
      'const { trace } = this;',
      'trace?.({ type: "c", ...file });',
      '// trace({ type: "no" });',
      'type Layout = { type: "no" };',
      'trace?.(ok ? { type: "d" } : { type: "e" });',
    ];
    expect(typedObjectsIn(text.join('\n'))).toEqual([
      { type: 'a', line: 1 },
      { type: 'b', line: 4 },
      { type: 'c', line: 7 },
      { type: 'd', line: 10 },
      { type: 'e', line: 10 },
    ]);
  });

  test('the union of events declares its types', () => {
    const text =
      'type E = | { readonly type: "x.y"; readonly n: number } | { readonly type: "z" };';
    expect(declaredTypes(text)).toEqual(['x.y', 'z']);
  });

  test('the line that is found names the event', () => {
    for (const type of ['file.append', 'btree.split', 'coordinator.apply'])
      expect(emitters.get(type), type).toHaveLength(1);
    for (const [type, places] of emitters) {
      for (const { file, line } of places) {
        expect(readFileSync(file, 'utf8').split('\n')[line - 1]).toContain(`type: '${type}'`);
      }
    }
  });
});

describe('highlighting', () => {
  const plain = (html: string) =>
    html
      .replace(/<[^>]*>/g, '')
      .replaceAll('&lt;', '<')
      .replaceAll('&gt;', '>')
      .replaceAll('&amp;', '&');

  test('preserves the text of every file that the site shows', { tags: 'extended' }, () => {
    for (const file of new Set([...emitters.values()].flat().map(({ file }) => file))) {
      const text = readFileSync(file, 'utf8');
      expect(highlightLines(text).map(plain).join('\n'), file).toBe(text);
    }
  });

  test('escapes markup', () => {
    expect(highlightLines('const a = "<img>"; // <b>').join('')).not.toMatch(/<(img|b)>/);
  });
});
