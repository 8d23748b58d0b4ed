// Makes a page run SQLite or PostgreSQL, for the tests in other browsers. Starting a figure runs
// neither, because the figure plays a recording until the reader departs from it.

import { expect } from '@playwright/test';
import { run, scriptOf } from '../../../src/kit/play/history.ts';
import { encodeLink } from '../../../src/kit/play/link.ts';
import type { AnyAction } from '../../../src/kit/play/scenario.ts';
import { scenarios } from './scenarios.ts';

const TORN_TRANSFER = [
  { do: 'set', synchronous: 'OFF' },
  { do: 'transfer' },
  { do: 'cut' },
  { do: 'restart', survivors: 'torn' },
];

const ACTIONS_BY_FIGURE: Record<string, (AnyAction & Record<string, unknown>)[]> = {
  'page-tree': [43, 44, 45, 999].map((key) => ({ do: 'insert', key })),
  'large-tree': [{ do: 'find', key: 1234 }],
  'rollback-journal': TORN_TRANSFER,
  'weaken-syncs': TORN_TRANSFER,
};

/** Returns links to runs that have no recording, relative to the base, with their hashes in Node. */
export async function unrecordedSqliteLinks() {
  const { connectSqlite } = await import('../sqlite-figures.ts'); // starts SQLite
  return Object.entries(ACTIONS_BY_FIGURE).map(([id, actions]) => {
    const { page, scenario } = scenarios.find((one) => one.scenario.id === id)!;
    const history = { ...scriptOf(scenario), actions };
    expect(run(scenario, history).error?.message, id).toContain('is not recorded');
    const disconnect = connectSqlite();
    const { hash, error } = run(scenario, history);
    disconnect();
    expect(error, id).toBeUndefined();
    return { id, path: `${page}/${encodeLink(id, { history, cursor: 1 })}`, hash };
  });
}

/** Runs in the page. Returns a figure's trace hash, if the figure has started. */
export function hashOfFigure(id: string): string | undefined {
  const figure = document.querySelector(`[data-figure="${id}"]`)!;
  return Reflect.get(figure, 'ferrisFigure')?.hash;
}

/** Runs in the chapter on VACUUM. Runs the editor's initial SQL, and returns the status message. */
export async function statusOfPostgres(): Promise<string> {
  const editor = document.querySelector<HTMLElement>('.own-sql')!;
  const pause = () => new Promise((resolve) => setTimeout(resolve, 50));
  const pressAndWait = async () => {
    editor.querySelector<HTMLElement>('[data-primary]')!.click();
    do await pause();
    while (editor.matches('[data-phase="starting"], [data-phase="running"]'));
  };
  editor.scrollIntoView({ behavior: 'instant' });
  while (editor.dataset.state !== 'ready') {
    editor.dispatchEvent(new PointerEvent('pointerover', { bubbles: true }));
    await pause();
  }
  await pressAndWait(); // starts PostgreSQL
  await pressAndWait(); // runs the SQL
  return editor.querySelector('.result')!.textContent;
}
