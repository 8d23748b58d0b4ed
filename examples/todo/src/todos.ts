// Reads and writes to-do items. Each item is stored under its ID, and again under each of its tags:
//
//     ['todo', id]      ->  Todo
//     ['tag', tag, id]  ->  Todo     the secondary index
//
// The index holds a copy of the item, so the list for a tag is a single range of keys.

import type { Todo, TodoDatabase } from './database.ts';

/** The most items that the list shows. */
export const LIST_MAX = 500;
const DAY_MS = 24 * 60 * 60 * 1000;

function keysOf({ id, tags }: Todo): string[][] {
  return [['todo', id], ...tags.map((tag) => ['tag', tag, id])];
}

/** Replaces an item and its index entries atomically. `undefined` stands for no item. */
function change(
  db: TodoDatabase,
  id: string,
  update: (old: Todo | undefined) => Todo | undefined,
): Promise<void> {
  return db.transact(async (tx) => {
    const old = await tx.get(['todo', id]);
    const todo = update(old);
    if (old) for (const key of keysOf(old)) tx.delete(key);
    if (todo) for (const key of keysOf(todo)) tx.put(key, todo);
  });
}

/** Calls `listener` with the newest items, now and after each change in any tab. */
export function subscribeToTodos(
  db: TodoDatabase,
  tag: string | undefined,
  listener: (todos: Todo[]) => void,
  onError: (error: unknown) => void,
): () => void {
  const prefix = tag === undefined ? ['todo'] : ['tag', tag];
  return db.subscribe(
    { prefix, reverse: true, limit: LIST_MAX },
    (entries) => listener(entries.map(([, todo]) => todo)),
    { onError },
  );
}

/** Splits text such as "Buy milk #home" into a title and tags. */
function parse(text: string): Pick<Todo, 'title' | 'tags'> {
  const words = text.trim().split(/\s+/);
  const isTag = (word: string) => word.length > 1 && word.startsWith('#');
  const tags = words.filter(isTag).map((word) => word.slice(1).toLowerCase());
  const title = words.filter((word) => !isTag(word)).join(' ');
  return { title: title || 'Untitled', tags: [...new Set(tags)] };
}

/** Adds an item and returns its ID. */
export async function addTodo(db: TodoDatabase, text: string): Promise<string> {
  const id = `${new Date().toISOString()} ${crypto.randomUUID()}`;
  await change(db, id, () => ({ id, ...parse(text), doneAtMs: null }));
  return id;
}

export function editTodo(db: TodoDatabase, id: string, text: string): Promise<void> {
  return change(db, id, (old) => old && { ...old, ...parse(text) });
}

export function setDone(db: TodoDatabase, id: string, isDone: boolean): Promise<void> {
  return change(db, id, (old) => old && { ...old, doneAtMs: isDone ? Date.now() : null });
}

export function deleteTodo(db: TodoDatabase, id: string): Promise<void> {
  return change(db, id, () => undefined);
}

/** Deletes the items that were completed more than a day ago. */
export async function deleteOldTodos(db: TodoDatabase): Promise<void> {
  const isOld = ({ doneAtMs }: Todo) => doneAtMs !== null && Date.now() - doneAtMs > DAY_MS;
  for (const [, todo] of await db.scan({ prefix: ['todo'] }).all()) {
    // The transaction checks again, because another tab may have changed the item since the scan.
    if (isOld(todo)) await change(db, todo.id, (old) => (old && isOld(old) ? undefined : old));
  }
}
