import { readdirSync, readFileSync } from 'node:fs';

const FOLDER = 'src/workshop/solutions';

/** The offered solution of a step. */
export function solutionOf(step: number): string {
  const name = readdirSync(FOLDER).find((name) => Number.parseInt(name, 10) === step);
  return readFileSync(`${FOLDER}/${name}`, 'utf8');
}

/** The same code with parts of it written otherwise. */
export function changed(code: string, ...changes: [from: string | RegExp, to: string][]): string {
  return changes.reduce((text, [from, to]) => {
    const after = text.replace(from, () => to);
    if (after === text) throw new Error(`The code has no ${from}.`);
    return after;
  }, code);
}

/** A change that makes the solution to step 6 or 7 flush after every `count` writes. */
export function flushEvery(count: number): [from: RegExp, to: string] {
  return [
    /(?<=this\.log\.sync\(\);\n.*);/,
    `; this.writes = (this.writes ?? 0) + 1; if (this.writes % ${count} === 0) this.flush();`,
  ];
}
