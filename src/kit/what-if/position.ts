// The labels and outcomes of one position of a what-if figure's slider.

export interface Outcome {
  /** At most about seven letters for each of five positions, so that it fits a phone. */
  readonly text: string;
  /** Undefined if the outcome is neither a success nor a failure. */
  readonly isGood: boolean | undefined;
}

export interface Position {
  /** The label above the slider. */
  readonly stop: string | number;
  /** A short result, which a screen reader announces. It names any setting that the title doesn't. */
  readonly answer: string;
  /** The cells below the slider, by the name of their row. */
  readonly outcomes: Readonly<Record<string, Outcome>>;
}

export const outcome = (text: string | number, isGood?: boolean): Outcome => ({
  text: String(text),
  isGood,
});

/** Returns the cells of a row, in which equal neighbors are joined. */
export function cellsOf(positions: readonly Position[], row: string) {
  const cells: (Outcome & { span: number })[] = [];
  for (const { outcomes } of positions) {
    const [last, next] = [cells.at(-1), outcomes[row]!];
    if (last?.text === next.text && last.isGood === next.isGood) last.span++;
    else cells.push({ ...next, span: 1 });
  }
  return cells;
}
