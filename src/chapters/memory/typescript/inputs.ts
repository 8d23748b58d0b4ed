// The varints, in hexadecimal, that all five implementations of `readVarint` were run on.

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
