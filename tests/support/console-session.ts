// A stand-in for the browser's console on a page of the site. It defines `ferrisdb` as
// src/site/Console.astro does, but keeps the databases in memory instead of in OPFS.

import { format, inspect } from 'node:util';
import ts from 'typescript';
import { onTestFinished, vi } from 'vitest';
import type { PageFigure } from '../../engine/console/figure/page-figure.ts';
import * as engine from '../../engine/index.ts';
import type { AnyPlayer } from '../../src/kit/play/player.svelte.ts';
import { defineConsole } from '../../src/site/console-global.ts';
import { scopeOf } from '../../src/site/console-sample/scratch-console.ts';
import { detachedHandleOf } from '../../src/tools/console/handles.ts';

export interface Statement {
  readonly code: string;
  /** The comment at the end of the statement's last line, or an empty string. */
  readonly comment: string;
}

/** Splits input into expressions. A declaration becomes an assignment, so later input sees it. */
export function statementsOf(input: string): Statement[] {
  const file = ts.createSourceFile('input.js', input, ts.ScriptTarget.Latest);
  return file.statements.map((statement) => ({
    code: statement.getText(file).replace(/^(const|let) |;$/g, ''),
    comment: /^ *\/\/ (.*)/.exec(input.slice(statement.end))?.[1] ?? '',
  }));
}

/** Returns files in memory that pass for a disk, so that the console calls their writes durable. */
export function lastingFiles(): engine.FilesSource {
  const files = engine.memoryFiles();
  return { ...files, mount: async () => ({ ...(await files.mount()), kind: 'node' }) };
}

/** Returns the console's globals, with its default database open. */
async function openGlobals(figures: readonly PageFigure[]): Promise<Record<string, unknown>> {
  const files = lastingFiles();
  class ConsoleCalls extends engine.ConsoleCalls {
    override call(name: string, given: readonly unknown[]): Promise<unknown> {
      const [options] = given;
      if (name !== 'open' || options instanceof Promise) return super.call(name, given);
      const own = typeof options === 'string' ? { name: options } : (options as object);
      const named = { ...files, ...(own && 'name' in own && { name: own.name }) };
      return super.call(name, [own && 'simulate' in own ? own : { files: named, ...own }]);
    }
  }
  const globals: Record<string, unknown> = {};
  const names = Object.getOwnPropertyNames(engine.FerrisConsole.prototype).slice(1);
  defineConsole(
    globals,
    names,
    async () => ({ ...engine, ConsoleCalls }),
    async () => figures,
  );
  const ferrisdb = globals['ferrisdb'] as engine.FerrisConsole;
  onTestFinished(() => ferrisdb.close());
  await ferrisdb.open();
  return globals;
}

/** Returns a figure without elements. Its actions finish playing at once. */
export function pageFigure(player: AnyPlayer, isInView = true): PageFigure {
  const { id } = player.scenario;
  const handle = detachedHandleOf(player, 'https://example.org/');
  return { id, question: `What does ${id} show?`, isInView, connect: async () => handle };
}

/** Runs one statement, and returns the lines that it printed, followed by its result. */
export type Enter = (code: string) => Promise<string[]>;

/** Opens a console that lasts until the end of the current test. */
export async function openConsole(figures: readonly PageFigure[] = []): Promise<Enter> {
  const printed: string[] = [];
  for (const method of ['log', 'info', 'warn', 'table'] as const) {
    const spy = vi.spyOn(console, method);
    spy.mockImplementation((...values: unknown[]) => void printed.push(format(...values)));
    onTestFinished(() => spy.mockRestore());
  }
  const scope = scopeOf(await openGlobals(figures));
  return async (code) => {
    printed.length = 0;
    const run = new Function('scope', `with (scope) return (async () => (${code}))()`);
    const result = inspect(await run(scope), { breakLength: Number.POSITIVE_INFINITY });
    return [...printed, result.replaceAll('[ ', '[').replaceAll(' ]', ']')];
  };
}
