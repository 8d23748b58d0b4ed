// The data of one cell in a Log or a Table.

import type { Concept } from '../text/caption.ts';

export interface Cell {
  /** Identifies the cell between states. A step highlights the cell by this name. */
  readonly key: string;
  readonly label?: string | number | undefined;
  /** A second line, such as a value below its key. */
  readonly detail?: string | undefined;
  readonly concept?: Concept | undefined;
}
