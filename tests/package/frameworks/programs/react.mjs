// The manual's hook with several components, StrictMode, a changing range and hydration.

import assert from 'node:assert/strict';
import { db, main, putTodo, shown, subscriptions } from './page.mjs';

const { createElement: h, Profiler, StrictMode } = await import('react');
const { hydrateRoot } = await import('react-dom/client');
const { renderToString } = await import('react-dom/server');
const { TodoList } = await import('./TodoList.js');

/** The text of each list, after every commit. */
const commits = [];
const onRender = () => commits.push([...main.children].map((list) => list.textContent));

function app(db, ...tags) {
  const lists = tags.map((tag, key) => h(TodoList, { db, tag, key }));
  return h(StrictMode, null, h(Profiler, { id: 'app', onRender }, lists));
}

await putTodo('home', 'a');
await putTodo('work', 'w');
const html = renderToString(app(undefined, 'home', 'home'));
main.innerHTML = html;
const root = hydrateRoot(main, app(db, 'home', 'home'));
await shown('aa');
assert.equal(subscriptions.size, 1);

for (let i = 0; i < 10; i++) {
  await putTodo('home', `${i}`);
  await shown(`${i}${i}`);
}
assert.ok(commits.length > 10);
for (const [first, second] of commits) assert.equal(first, second);

// A part of the page that hydrates after the data has arrived must still match the server's HTML.
const late = document.createElement('div');
late.innerHTML = html;
const lateRoot = hydrateRoot(late, app(db, 'home', 'home'));
while (late.textContent !== '99') await new Promise((resolve) => setTimeout(resolve));
lateRoot.unmount();

commits.length = 0;
root.render(app(db, 'home', 'work'));
await shown('9w');
for (const [, second] of commits) assert.notEqual(second, '9');
await putTodo('home', 'b');
await shown('bw');
assert.equal(subscriptions.size, 2);

root.unmount();
assert.equal(subscriptions.size, 0);
await db.close();
