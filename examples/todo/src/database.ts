// Opens the app's database. Importing this module opens nothing, so it is safe on a server.

import { type FilesSource, json, openLazy, opfsFiles } from 'ferrisdb';

export interface Todo {
  /** Unique, and sorts in order of creation. */
  readonly id: string;
  readonly title: string;
  readonly tags: readonly string[];
  /** The time of completion, or null if the item is not done. */
  readonly doneAtMs: number | null;
}

export function openDatabase(files: FilesSource = opfsFiles('todo')) {
  return openLazy({ files, shared: true, keyEncoding: 'tuple', valueEncoding: json<Todo>() });
}

export type TodoDatabase = Awaited<ReturnType<typeof openDatabase>>;
