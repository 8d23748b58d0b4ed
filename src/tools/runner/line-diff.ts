// A line diff between the reader's code and the solution.
//
//     put(key, value) {                          same
//       this.log.append(encode(key, value));     same
//       return true;                             yours
//       this.log.sync();                         solution
//
// Coincidental matches, such as a `}` between two changes, count as changed. A run of matching
// lines is unchanged only if it has enough text, or if it starts or ends both inputs.

export interface Stretch {
  readonly kind: 'same' | 'yours' | 'solution';
  readonly lines: readonly string[];
}

/** Minimum number of letters and digits in an unchanged run between two changes. */
const LETTERS_MIN = 24;

export function compared(yours: string, solution: string): readonly Stretch[] {
  const a = linesOf(yours);
  const b = linesOf(solution);
  const stretches: Stretch[] = [];
  let [fromA, fromB] = [0, 0];
  const change = (toA: number, toB: number) => {
    if (toA > fromA) stretches.push({ kind: 'yours', lines: a.slice(fromA, toA) });
    if (toB > fromB) stretches.push({ kind: 'solution', lines: b.slice(fromB, toB) });
  };
  for (const { atA, atB, count } of commonStretches(a, b)) {
    const lines = b.slice(atB, atB + count);
    const isAtEdge = atA + atB === 0 || (atA + count === a.length && atB + count === b.length);
    if (!isAtEdge && lines.join('').replace(/\W/g, '').length < LETTERS_MIN) continue;
    change(atA, atB);
    stretches.push({ kind: 'same', lines });
    [fromA, fromB] = [atA + count, atB + count];
  }
  change(a.length, b.length);
  return stretches;
}

/** Returns where a 1-based line of `before` is in `after`, or undefined if it was edited. */
export function movedLine(before: string, after: string, line: number): number | undefined {
  if (before === after) return line;
  const stretch = commonStretches(linesOf(before), linesOf(after)).find(
    ({ atA, count }) => atA < line && line <= atA + count,
  );
  return stretch && line - stretch.atA + stretch.atB;
}

function linesOf(code: string): string[] {
  return code.trimEnd().split('\n');
}

interface Common {
  readonly atA: number;
  readonly atB: number;
  readonly count: number;
}

/** Splits the longest common subsequence into runs that are contiguous in both inputs. */
function commonStretches(a: readonly string[], b: readonly string[]): Common[] {
  const left = commonLeft(a, b);
  const found: { atA: number; atB: number; count: number }[] = [];
  for (let [i, j] = [0, 0]; i < a.length && j < b.length;) {
    const last = found.at(-1);
    if (a[i] !== b[j]) {
      if (left(i + 1, j) >= left(i, j + 1)) i++;
      else j++;
      continue;
    }
    if (last && last.atA + last.count === i && last.atB + last.count === j) last.count++;
    else found.push({ atA: i, atB: j, count: 1 });
    i++;
    j++;
  }
  return found;
}

/** Returns a lookup for the length of the longest common subsequence from lines `i` and `j` on. */
function commonLeft(a: readonly string[], b: readonly string[]): (i: number, j: number) => number {
  const width = b.length + 1;
  const lengths = new Uint16Array((a.length + 1) * width);
  for (let i = a.length - 1; i >= 0; i--)
    for (let j = b.length - 1; j >= 0; j--) {
      const next = (i + 1) * width + j;
      lengths[i * width + j] =
        a[i] === b[j]
          ? (lengths[next + 1] as number) + 1
          : Math.max(lengths[next] as number, lengths[i * width + j + 1] as number);
    }
  return (i, j) => lengths[i * width + j] as number;
}
