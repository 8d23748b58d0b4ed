// The form of a test of one documented limit.

/** An operation whose size can be chosen. */
export interface Probe {
  readonly attempt: (size: number) => Promise<unknown>;
  /** Matches the error's message. `#` stands for the limit. */
  readonly message: string;
  /** Which of the row's numbers is the limit. Default: the first. */
  readonly position?: number;
  /** How far below the limit `size` must stay, for example to leave room for an encoding. */
  readonly slack?: number;
  /** Default: the code in the row, or else FERRIS_TOO_LARGE. */
  readonly code?: string;
}

/** The probes for the rows of one page, by the first words of a row. */
export type Probes = Readonly<Record<string, readonly Probe[]>>;

export function times<T>(length: number, item: (index: number) => T): T[] {
  return Array.from({ length }, (_, index) => item(index));
}
