// Editor completions for the engine's file API (engine/env/files.ts). An exercise that exposes this
// API passes `names={[...FILE_NAMES, ...]}`.

import type { KnownName } from './known-names.ts';

export const FILE_NAMES: readonly KnownName[] = [
  {
    of: 'Files',
    name: 'list',
    signature: 'list(): string[]',
    message: 'Returns the names of all files, sorted.',
  },
  {
    of: 'Files',
    name: 'exists',
    signature: 'exists(name: string): boolean',
    message: 'Returns true if the file exists.',
  },
  {
    of: 'Files',
    name: 'create',
    signature: 'create(name: string): File',
    message: 'Creates an empty file. Throws if the file already exists.',
  },
  {
    of: 'Files',
    name: 'open',
    signature: 'open(name: string): File',
    message: 'Opens a file for reading and appending. Throws if the file does not exist.',
  },
  {
    of: 'Files',
    name: 'delete',
    signature: 'delete(name: string): void',
    message: 'Deletes a file. A power cut can undo the deletion until the directory is synced.',
  },
  {
    of: 'Files',
    name: 'syncDirectory',
    signature: 'syncDirectory(): void',
    message: 'Makes all earlier file creations and deletions durable.',
  },
  {
    of: 'File',
    name: 'name',
    signature: 'name: string',
    message: 'The name of the file.',
  },
  {
    of: 'File',
    name: 'size',
    signature: 'size: number',
    message: 'The size of the file in bytes, including unsynced data.',
  },
  {
    of: 'File',
    name: 'durableBytes',
    signature: 'durableBytes: number',
    message: 'The number of bytes that are guaranteed to survive a power cut.',
  },
  {
    of: 'File',
    name: 'append',
    signature: 'append(bytes: Uint8Array): void',
    message: 'Appends bytes to the file. They are not durable until the file is synced.',
  },
  {
    of: 'File',
    name: 'read',
    signature: 'read(offset: number, into: Uint8Array): number',
    message: 'Reads into the array, starting at the offset, and returns the number of bytes read.',
  },
  {
    of: 'File',
    name: 'sync',
    signature: 'sync(): void',
    message: 'Makes all appended bytes durable, like fsync.',
  },
  {
    of: 'File',
    name: 'close',
    signature: 'close(): void',
    message: 'Closes the file without syncing it.',
  },
];
