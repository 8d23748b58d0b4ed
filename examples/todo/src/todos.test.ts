// Unit tests of the data layer. They run in Node on an in-memory database, with fake timers.

import { memoryFiles } from 'ferrisdb';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { openDatabase, type TodoDatabase } from './database.ts';
import {
  addTodo,
  deleteOldTodos,
  deleteTodo,
  editTodo,
  setDone,
  subscribeToTodos,
} from './todos.ts';

const HOUR_MS = 60 * 60 * 1000;

let db: TodoDatabase;

beforeEach(async () => {
  vi.useFakeTimers();
  db = await openDatabase(memoryFiles());
});

afterEach(async () => {
  await db.close();
  vi.useRealTimers();
});

/** Lists each key, without its ID, and the title stored under it. */
async function contents(): Promise<string[]> {
  const entries = await db.scan().all();
  return entries.map(([key, todo]) => `${key.slice(0, -1).join('/')}: ${todo.title}`);
}

test('an item is deleted a day after it is completed', async () => {
  await setDone(db, await addTodo(db, 'Buy milk #home'), true);
  await addTodo(db, 'Call Ada');

  await vi.advanceTimersByTimeAsync(23 * HOUR_MS);
  await deleteOldTodos(db);
  expect(await contents()).toContain('todo: Buy milk');

  await vi.advanceTimersByTimeAsync(2 * HOUR_MS);
  await deleteOldTodos(db);
  expect(await contents()).toEqual(['todo: Call Ada']);
});

test('the index follows edits and deletions', async () => {
  const id = await addTodo(db, 'Buy milk #Home #errands #home');
  expect(await contents()).toEqual([
    'tag/errands: Buy milk',
    'tag/home: Buy milk',
    'todo: Buy milk',
  ]);
  await editTodo(db, id, 'Buy tea #work');
  expect(await contents()).toEqual(['tag/work: Buy tea', 'todo: Buy tea']);
  await deleteTodo(db, id);
  await editTodo(db, id, 'Too late #work');
  expect(await contents()).toEqual([]);
});

test('concurrent changes are all applied and leave no stale index entry', async () => {
  const id = await addTodo(db, 'Buy milk #home');
  await Promise.all([editTodo(db, id, 'Buy tea #work'), setDone(db, id, true)]);
  const todo = { id, title: 'Buy tea', tags: ['work'], doneAtMs: Date.now() };
  expect(await db.scan().all()).toEqual([
    [['tag', 'work', id], todo],
    [['todo', id], todo],
  ]);
});

test('a subscription lists the items of one tag, newest first', async () => {
  let titles: string[] = [];
  const onError = vi.fn();
  const unsubscribe = subscribeToTodos(
    db,
    'home',
    (todos) => (titles = todos.map(({ title }) => title)),
    onError,
  );
  for (const text of ['Buy milk #home', 'Study #homework', 'Water plants #home']) {
    await addTodo(db, text);
    await vi.advanceTimersByTimeAsync(1000);
  }
  await vi.waitFor(() => expect(titles).toEqual(['Water plants', 'Buy milk']));
  unsubscribe();
  expect(onError).not.toHaveBeenCalled();
});
