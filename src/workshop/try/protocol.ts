// The messages between the "Try your store" panel and its worker.

export type Action =
  | { readonly do: 'evaluate'; readonly input: string }
  /** Restarts the program on the same files, after a power cut, or on an empty disk. */
  | { readonly do: 'reopen' | 'cut' | 'erase' };

/** An action, with the code that is in the editor at that moment. */
export type Command = Action & { readonly code: string };

/** One line of the transcript. */
export interface Line {
  readonly kind: 'input' | 'result' | 'log' | 'note' | 'error';
  readonly text: string;
  /** The 1-based line of the reader's code that threw. */
  readonly line?: number | undefined;
}

export interface FileState {
  readonly name: string;
  readonly sizeBytes: number;
  readonly unsyncedBytes: number;
  /** False until the directory has been synced after the file's creation. */
  readonly isNameDurable: boolean;
  /** The start of the file. */
  readonly head: Uint8Array;
}

export interface Response {
  readonly lines: readonly Line[];
  readonly files: readonly FileState[];
}
