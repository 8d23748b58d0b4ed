// The inputs that the engine's functions and their ports were run on.

/** The arguments of `compareBytes`, written as `a:b`. */
export const PAIRS = ['crab:crow', 'crab:crabs'] as const;

/** An argument of `readVarint`. */
export interface Input {
  readonly hex: string;
  /** The text of the input's button. */
  readonly label: string;
}

export const INPUTS: readonly Input[] = [
  { hex: '05', label: '5' },
  { hex: 'ac02', label: '300' },
  { hex: '8080808008', label: '2147483648' },
  { hex: 'ac', label: '300, truncated' },
  { hex: 'ac8200', label: '300 in 3 bytes' },
];
