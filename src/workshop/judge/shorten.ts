// Shrinks a failing run by applying small edits for as long as it still fails.
//
//     5 puts, a restart, 3 puts, a cut, 2 puts, a cut     fails
//     1 put, a cut                                         fails, too: this is what the reader sees
//
// Every edit makes the run strictly simpler, so shrinking terminates.

import { argumentsOf, type Call, type Lifetime, type Run } from './lives.ts';

/** Builds a simpler run. Edits are lazy because most of them are never tried. */
type Edit = () => Run;

/** Lists the edits of one kind that apply to a run, most promising first. */
export type Pass = (run: Run) => Edit[];

/** Limits the total number of calls in the runs that are tried. Most runs need far fewer. */
const CALLS_MAX = 20_000;

/** Returns the simplest run found that satisfies `fails`. `run` itself must satisfy it. */
export function shortened(run: Run, passes: readonly Pass[], fails: (run: Run) => boolean): Run {
  let best = run;
  let callsLeft = CALLS_MAX;
  for (let previous: Run | undefined; previous !== best;) {
    previous = best;
    for (const pass of passes) {
      let edits = pass(best);
      for (let at = 0; at < edits.length && callsLeft > 0;) {
        const simpler = (edits[at] as Edit)();
        callsLeft -= simpler.length + callsOf(simpler).length;
        if (fails(simpler)) {
          best = simpler;
          edits = pass(best);
        } else at++;
      }
    }
  }
  return best;
}

const callsOf = (run: Run): Call[] => run.flatMap(({ calls }) => calls);

/** Removes a life, or the restart between two lives. */
const fewerLives: Pass = (run) =>
  run.slice(1).flatMap((life, at) => {
    const { calls } = run[at] as Lifetime;
    return [
      () => run.toSpliced(at, 1),
      () => run.toSpliced(at, 2, { ...life, calls: [...calls, ...life.calls] }),
      () => [...run.slice(0, at), { calls }],
    ];
  });

/** Removes half of a life's calls, then a quarter, and so on down to single calls. */
const fewerCalls: Pass = (run) =>
  run.flatMap((life, at) => {
    const edits: Edit[] = [];
    for (let size = life.calls.length; size > 0; size >>= 1)
      for (let from = 0; from < life.calls.length; from += size)
        edits.push(() => run.with(at, { ...life, calls: life.calls.toSpliced(from, size) }));
    return edits;
  });

/** Replaces a power cut with an exit, or moves it earlier or out of the call. */
const simplerCuts: Pass = (run) =>
  run.flatMap(({ calls, ending }, at) => {
    if (ending?.do !== 'cut') return [];
    const earlier = Array.from({ length: ending.atChange }, (_, atChange) => atChange);
    const endings = [
      { do: 'exit' } as const,
      ...earlier.map((atChange) => ({ ...ending, atChange })),
    ];
    return endings.map((simpler) => () => run.with(at, { calls, ending: simpler }));
  });

/** Removes the bounds of a scan. */
const fewerBounds: Pass = (run) =>
  run.flatMap((life, at) =>
    life.calls.flatMap((call, index) => {
      if (call.do !== 'scan' || call.from === undefined) return [];
      const { from, to, ...unbounded } = call;
      const simpler = to === undefined ? [unbounded] : [unbounded, { ...unbounded, from }];
      return simpler.map(
        (one) => () => run.with(at, { ...life, calls: life.calls.with(index, one) }),
      );
    }),
  );

const PLAIN_KEYS = [...'abcdefgh'];
const PLAIN_VALUES = [...'12345678'];

/** Replaces a key or a value, wherever it occurs, with a single character or with a part of it. */
const simplerStrings: Pass = (run) => {
  const calls = callsOf(run);
  const keys = new Set(calls.flatMap((call) => ('key' in call ? [call.key] : argumentsOf(call))));
  const values = new Set(calls.flatMap((call) => (call.do === 'put' ? [call.value] : [])));
  return [
    ...replacements(run, ['key', 'from', 'to'], keys, PLAIN_KEYS),
    ...replacements(run, ['value'], values, PLAIN_VALUES),
  ];
};

function replacements(
  run: Run,
  fields: readonly string[],
  used: ReadonlySet<string>,
  plain: readonly string[],
): Edit[] {
  const replaced = (call: Call, text: string, simpler: string) =>
    Object.fromEntries(
      Object.entries(call).map(([field, value]) => [
        field,
        fields.includes(field) && value === text ? simpler : value,
      ]),
    ) as Call;
  const unused = plain.filter((one) => !used.has(one));
  return [...used].flatMap((text) => {
    if (plain.includes(text)) return [];
    // The first and the last unused letter, because the order of the keys may matter.
    const candidates = [...unused.slice(0, 1), ...unused.slice(1).slice(-1), ...halvesOf(text)];
    return candidates
      .filter((simpler) => !used.has(simpler))
      .map(
        (simpler) => () =>
          run.map((life) => ({
            ...life,
            calls: life.calls.map((call) => replaced(call, text, simpler)),
          })),
      );
  });
}

/** Splits at a code point, because the workshop does not require unpaired surrogates to work. */
function halvesOf(text: string): string[] {
  const characters = [...text];
  const half = characters.length >> 1;
  return half === 0 ? [] : [characters.slice(0, half).join(''), characters.slice(half).join('')];
}

/** The passes that keep every call's arguments. */
export const OPERATIONS: readonly Pass[] = [fewerLives, fewerCalls, simplerCuts];
/** The passes that simplify arguments. */
export const ARGUMENTS: readonly Pass[] = [fewerBounds, simplerStrings];
