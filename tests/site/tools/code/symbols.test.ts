import { expect, test } from 'vitest';
import { declarationsIn, findDeclaration, textOf } from '../../../../src/tools/code/symbols.ts';

const SOURCE = `/** A limit. */
export const MAX = 3;
export interface Options {}
export function get(key: string): void;
export function get(key: unknown): void {}
export class Store {
  size = 0;
  /**
   * Flushes.
   */
  #flush(): void {
    this.size = 0;
  }
  readonly close = () => {};
}`;

test('a file declares its top-level names and the methods of its classes', () => {
  const symbols = declarationsIn(SOURCE).map(({ symbol }) => symbol);
  expect(symbols).toEqual(['MAX', 'Options', 'get', 'Store', 'Store.#flush', 'Store.close']);
});

test('the text of a declaration starts at its doc comment', () => {
  const flush = findDeclaration(SOURCE, { path: 'store.ts', symbol: 'Store.#flush' });
  expect(textOf(SOURCE, flush)).toBe(SOURCE.split('\n').slice(7, 13).join('\n'));
});

test('a missing symbol is an error', () => {
  const name = { path: 'store.ts', symbol: 'Store.flush' };
  expect(() => findDeclaration(SOURCE, name)).toThrow('store.ts does not declare Store.flush');
});
