// Listing and removing OPFS directories.

import { limitWait, rethrowTimeout } from '../watchdog.ts';
import { RELEASE_WAIT_MS } from '../web-lock.ts';
import { isLockedError } from './errors.ts';

const RETRY_MS = 20;

type Entry = FileSystemFileHandle | FileSystemDirectoryHandle;

export async function entriesOf(directory: FileSystemDirectoryHandle): Promise<Entry[]> {
  const entries: Entry[] = [];
  for (const iterator = directory.values(); ;) {
    const { done, value } = await limitWait('OPFS', iterator.next());
    if (done) return entries;
    entries.push(value);
  }
}

/**
 * Removes a directory of files. Chromium keeps the locks of files that it deleted while they were
 * open, and refuses to remove their directory. Such a directory is left empty instead.
 * @throws the browser's error, without removing anything, if a file that exists is open
 */
export async function removeDirectory(
  parent: FileSystemDirectoryHandle,
  name: string,
): Promise<void> {
  try {
    await retryWhileLocked(() => limitWait('OPFS', parent.removeEntry(name, { recursive: true })));
  } catch (error) {
    if (!isLockedError(error)) throw error;
    const directory = await limitWait('OPFS', parent.getDirectoryHandle(name));
    const files = (await entriesOf(directory)) as FileSystemFileHandle[];
    for (const file of files) if (!(await isUnlocked(file))) throw error;
    await Promise.all(files.map((file) => limitWait('OPFS', directory.removeEntry(file.name))));
  }
}

async function isUnlocked(file: FileSystemFileHandle): Promise<boolean> {
  try {
    const aborted = file.createWritable().then((stream) => stream.abort());
    await limitWait('OPFS', aborted);
    return true;
  } catch (error) {
    rethrowTimeout(error);
    return false;
  }
}

/** Runs `action`, retrying briefly while a file is locked, as by a just-terminated worker. */
export async function retryWhileLocked<T>(action: () => Promise<T>): Promise<T> {
  const endMs = Date.now() + RELEASE_WAIT_MS;
  for (;;) {
    const isLastTry = Date.now() > endMs;
    try {
      return await action();
    } catch (error) {
      if (!isLockedError(error) || isLastTry) throw error;
    }
    await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
  }
}
