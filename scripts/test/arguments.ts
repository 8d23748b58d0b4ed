// Parses the command line of `npm test`.

import { spawnSync } from 'node:child_process';
import { parseArgs } from 'node:util';
import { type Selection, select, TEST_FILES } from './select.ts';
import { SLICES, sliceOfCommit } from './slices.ts';
import { type Run, STAGES } from './stages.ts';
import { TIERS, type Tier } from './tiers.ts';

export const USAGE = `Usage: npm test -- [OPTION...] [STAGE...] [PATH...]

  PATH         a test file, a source file, a directory, or a chapter such as tree/compaction
  STAGE        types, lint, build, node, browser or e2e; by default, all that are needed
  --tier=TIER  default, extended or long; each includes those before it
  --slice=N    only one of ${SLICES} equal parts of the tests
  --ci         what .ci/run runs; the commit chooses the slice, unless --slice does
  --strict     fail, instead of skipping tests, if a browser or a server cannot be installed

To watch a file, or to select tests by name, use: npx vitest FILE [-t NAME]
To update recorded results, use: npm run record`;

const OPTIONS = {
  tier: { type: 'string' },
  slice: { type: 'string' },
  ci: { type: 'boolean' },
  strict: { type: 'boolean' },
} as const;

export interface Request {
  readonly run: Run;
  /** The stages to run, in order. If there are none, all stages run, and they may overlap. */
  readonly stages: readonly string[];
  readonly hasPaths: boolean;
}

/** Throws an error that tells the user what is wrong with the arguments. */
export function parseArguments(args: string[]): Request {
  const { values, positionals } = parseArgs({ args, options: OPTIONS, allowPositionals: true });
  const stages = positionals.filter((word) => Object.hasOwn(STAGES, word));
  const paths = positionals.filter((word) => !stages.includes(word));
  const hasPaths = paths.length > 0;
  const selection = selectAll(paths);

  const isRotation = Boolean(values.ci);
  const tier = parseTier(values.tier ?? (isRotation ? 'long' : selection.tier));
  const slice = parseSlice(values.slice) ?? (isRotation ? sliceOfHead() : undefined);

  if (stages.length === 0 && hasPaths) stages.push('node', 'browser', 'build', 'e2e');
  const isStrict = Boolean(values.strict || values.ci);
  return { run: { ...selection, tier, slice, isRotation, isStrict }, stages, hasPaths };
}

function selectAll(paths: readonly string[]): Selection {
  if (paths.length === 0) return { own: TEST_FILES, shared: [], tier: 'default' };
  const selections = paths.map((path) => {
    const selection = select(path);
    if (!selection) throw new Error(`"${path}" is not a stage, a chapter or a path with tests.`);
    return selection;
  });
  const own = TEST_FILES.filter((file) => selections.some((one) => one.own.includes(file)));
  const shared = new Set(selections.flatMap((one) => one.shared));
  return {
    own,
    shared: [...shared].filter((file) => !own.includes(file)),
    title: selections.flatMap(({ title }) => title ?? []).join('|'),
    tier: TIERS.findLast((tier) => selections.some((one) => one.tier === tier))!,
  };
}

function parseTier(text: string): Tier {
  const tier = TIERS.find((name) => name === text);
  if (!tier) throw new Error(`There is no tier "${text}".`);
  return tier;
}

function parseSlice(text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  const slice = Number(text);
  if (Number.isInteger(slice) && slice >= 1 && slice <= SLICES) return slice;
  throw new Error(`There is no slice "${text}". Use a number from 1 to ${SLICES}.`);
}

/** A copy without git runs the first slice. */
function sliceOfHead(): number {
  return sliceOfCommit(spawnSync('git', ['rev-parse', 'HEAD'], { encoding: 'utf8' }).stdout || '0');
}
