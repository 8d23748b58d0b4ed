// Times the phases of opening a database, in a worker that is already running.

import { opfsFiles, Store } from '../../engine/index.ts';

export type Part = 'bare handles' | 'store';

export interface Task {
  readonly part: Part;
  readonly name: string;
  readonly key: string;
}

interface SyncFileHandle extends FileSystemFileHandle {
  createSyncAccessHandle(): Promise<{ close(): void }>;
}

/** Times opening the database's files without reading them. */
async function openBare({ name }: Task): Promise<number> {
  const beganMs = performance.now();
  const origin = await navigator.storage.getDirectory();
  const root = await origin.getDirectoryHandle('ferrisdb');
  const entries: SyncFileHandle[] = [];
  for await (const entry of (await root.getDirectoryHandle(name)).values())
    entries.push(entry as SyncFileHandle);
  const handles = await Promise.all(entries.map((entry) => entry.createSyncAccessHandle()));
  const tookMs = performance.now() - beganMs;
  for (const handle of handles) handle.close();
  return tookMs;
}

async function openStore({ name, key }: Task): Promise<number> {
  const beganMs = performance.now();
  const volume = await opfsFiles(name).mount();
  const store = Store.open({ files: volume.files, sync: 'none' });
  const value = store.get(new TextEncoder().encode(key));
  const tookMs = performance.now() - beganMs;
  store.close();
  await volume.close();
  if (value === undefined) throw new Error(`${key} is missing`);
  return tookMs;
}

self.onmessage = async ({ data }: MessageEvent<Task>) => {
  self.postMessage(await (data.part === 'store' ? openStore : openBare)(data));
};
