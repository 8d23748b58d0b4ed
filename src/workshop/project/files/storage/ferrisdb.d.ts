// The file API that your store uses. Files are append-only: no byte is ever overwritten.

/** A directory of files. */
export interface Files {
  /** Returns the names of all files, sorted. */
  list(): string[];
  exists(name: string): boolean;
  /** Creates an empty file. Throws if the file already exists. */
  create(name: string): File;
  /** Opens a file for reading and appending. Throws if the file does not exist. */
  open(name: string): File;
  /** Deletes a file. A power cut can undo the deletion until the directory is synced. */
  delete(name: string): void;
  /** Makes all earlier file creations and deletions durable. */
  syncDirectory(): void;
}

export interface File {
  readonly name: string;
  /** The size of the file in bytes. */
  readonly size: number;
  /** Appends bytes. They are not durable until the file is synced. */
  append(bytes: Uint8Array): void;
  /** Reads into `into`, starting at `offset`. Returns the number of bytes read. */
  read(offset: number, into: Uint8Array): number;
  /** Makes all appended bytes durable, like fsync. */
  sync(): void;
  close(): void;
}
