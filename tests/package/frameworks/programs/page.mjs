// A document and a database for the other programs. Import it before a framework.

import { setTimeout } from 'node:timers/promises';
import { memoryFiles, open } from 'ferrisdb';
import { JSDOM } from 'jsdom';

const { window } = new JSDOM('<main></main>');
const { document, Element, SVGElement } = window;
Object.assign(globalThis, { window, document, Element, SVGElement });

export const main = document.querySelector('main');
export const db = await open({ files: memoryFiles(), keyEncoding: 'tuple', valueEncoding: 'json' });

/** The functions that end the subscriptions that are active. */
export const subscriptions = new Set();

const subscribe = db.subscribe.bind(db);
db.subscribe = (...parameters) => {
  const unsubscribe = subscribe(...parameters);
  subscriptions.add(unsubscribe);
  return () => {
    subscriptions.delete(unsubscribe);
    unsubscribe();
  };
};

export function putTodo(tag, title) {
  return db.put(['tag', tag, 1], { title });
}

/** Waits until the page shows `text`. The test's timeout ends a wait that never succeeds. */
export async function shown(text) {
  while (main.textContent !== text) await setTimeout(1);
}
