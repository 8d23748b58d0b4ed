// Editor completions for the engine's file API (engine/env/files.ts). An exercise that exposes this
// API passes `names={[...FILE_NAMES, ...]}`.

import type { KnownName } from './known-names.ts';

export const FILE_NAMES: readonly KnownName[] = [
  {
    of: 'Files',
    name: 'list',
    signature: 'list(): string[]',
    say: 'The names of all files, sorted.',
  },
  {
    of: 'Files',
    name: 'exists',
    signature: 'exists(name: string): boolean',
    say: 'Whether there is a file of this name.',
  },
  {
    of: 'Files',
    name: 'create',
    signature: 'create(name: string): File',
    say: 'Makes an empty file. It throws if there is one of this name.',
  },
  {
    of: 'Files',
    name: 'open',
    signature: 'open(name: string): File',
    say: 'Opens a file that is there, to read and to append. It throws if there is none.',
  },
  {
    of: 'Files',
    name: 'delete',
    signature: 'delete(name: string): void',
    say: 'Removes a file. After a power cut it may be back, unless the directory was synced.',
  },
  {
    of: 'Files',
    name: 'syncDirectory',
    signature: 'syncDirectory(): void',
    say: 'Makes the names durable: files created and deleted so far stay so after a power cut.',
  },
  {
    of: 'File',
    name: 'name',
    signature: 'name: string',
    say: 'The name of the file.',
  },
  {
    of: 'File',
    name: 'size',
    signature: 'size: number',
    say: 'How many bytes the file has, durable or not.',
  },
  {
    of: 'File',
    name: 'durableBytes',
    signature: 'durableBytes: number',
    say: 'How many of its bytes are known to survive a power cut.',
  },
  {
    of: 'File',
    name: 'append',
    signature: 'append(bytes: Uint8Array): void',
    say: 'Adds bytes at the end. They are not durable until the file is synced.',
  },
  {
    of: 'File',
    name: 'read',
    signature: 'read(offset: number, into: Uint8Array): number',
    say: 'Fills the array with bytes from this offset on, and returns how many there were.',
  },
  {
    of: 'File',
    name: 'sync',
    signature: 'sync(): void',
    say: 'Makes all bytes durable that were appended so far.',
  },
  {
    of: 'File',
    name: 'close',
    signature: 'close(): void',
    say: 'Gives the file back. It syncs nothing.',
  },
];
