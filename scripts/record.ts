// npm run record -- [FILTER ...]
//
// Updates the recorded files by running every test file that imports tests/support/golden.ts or
// has an inline snapshot, and lists the changes. The released share links are checked first,
// because new recordings would otherwise make a change that breaks them look harmless.

import { spawnSync } from 'node:child_process';
import { globSync, readFileSync, statSync } from 'node:fs';
import { type CliOptions, parseCLI, startVitest } from 'vitest/node';

const USAGE = `Usage: npm run record -- [FILTER ...]

Updates content/recorded/, tests/fixtures/golden/ and inline snapshots.
A filter limits the tests that record. It is either a path, such as tests/engine/raft, or part
of a test's title, such as tree/compaction. Snapshots are updated in each test file that
mentions a filter. Vitest's options are also accepted.`;

const NOT_RECORDED = `These are recorded separately:
  benchmarks                         npm run bench -- --record (see bench/README.md)
  large storage measurements         npm run record -- tests/site/chapters/recorded.long
  Rust, Go, Python and Java samples  node scripts/record-ports.ts`;

const SITE_TESTS = globSync('tests/site/**/*.test.ts').map((path) => path.replaceAll('\\', '/'));
const SNAPSHOT_TESTS = SITE_TESTS.filter((path) => readFileSync(path).includes('InlineSnapshot'));
const RECORDED = [...SNAPSHOT_TESTS, 'content/recorded/**', 'tests/fixtures/golden/**'];
const LINK_TESTS = [
  'tests/compatibility/links.extended.test.ts',
  'tests/compatibility/challenges.test.ts',
  'tests/site/systems/raft/links.test.ts',
];
const MUTANT_TESTS = ['tests/scripts/mutant-edits.test.ts'];
/** These measurements take minutes, so they are recorded only if their path is given. */
const LONG_TESTS = ['tests/site/chapters/recorded.long.test.ts'];
const LISTED_MAX = 20;

function readRecorded(): Map<string, string> {
  const files = globSync(RECORDED).filter((path) => statSync(path).isFile());
  return new Map(files.sort().map((path) => [path, readFileSync(path, 'utf8')]));
}

function printList(items: readonly string[]): void {
  for (const item of items.slice(0, LISTED_MAX)) console.log(`  ${item}`);
  if (items.length > LISTED_MAX) console.log(`  and ${items.length - LISTED_MAX} more`);
}

/** Runs tests, and reports whether they passed. Failures with one message are printed together. */
async function runTests(filters: string[], options: CliOptions = {}): Promise<boolean> {
  const fixed = { run: true, project: 'node', reporters: [{}], env: { UPDATE_GOLDEN: '1' } };
  const vitest = await startVitest(filters, { ...options, ...fixed });
  const failures = new Map<string, string[]>();
  const add = (name: string, errors: readonly { message: string }[] = []): void => {
    for (const { message } of errors) failures.getOrInsert(message, []).push(name);
  };
  let passed = 0;
  for (const file of vitest.state.getTestModules()) {
    for (const suite of [file, ...file.children.allSuites()])
      add(file.relativeModuleId, suite.errors());
    for (const test of file.children.allTests('failed'))
      add(`${file.relativeModuleId} > ${test.fullName}`, test.result().errors);
    passed += [...file.children.allTests('passed')].length;
  }
  add('an error outside the tests', vitest.state.getUnhandledErrors() as Error[]);
  for (const [message, names] of failures) {
    console.log('\nFailed:');
    printList(names);
    console.log(`${message}\n`);
  }
  const hasMatch = passed > 0 || failures.size > 0 || options.passWithNoTests === true;
  if (!hasMatch) console.log(`No test matches.\n\n${USAGE}\n`);
  return hasMatch && failures.size === 0;
}

/** Reports whether everything was recorded and every check passed. */
async function record(paths: string[], snapshots: string[], options: CliOptions): Promise<boolean> {
  console.log('Checking that the mutants apply');
  const mutantsApply = await runTests(MUTANT_TESTS);
  console.log('Replaying the released share links');
  if (!(await runTests(LINK_TESTS))) {
    console.log('Recording stopped, because the released share links must replay first.');
    return false;
  }
  console.log('Recording, which can take a few minutes');
  const exclude = paths.length > 0 ? LINK_TESTS : [...LINK_TESTS, ...LONG_TESTS];
  const passWithNoTests = snapshots.length > 0;
  const selection = { related: ['tests/support/golden.ts'], exclude, passWithNoTests };
  const testsPass = await runTests(paths, { ...options, ...selection });
  const snapshotsPass = snapshots.length === 0 || (await runTests(snapshots, { update: true }));
  // A snapshot of another length may need other line breaks.
  if (snapshots.length > 0) spawnSync(process.execPath, ['scripts/format.mjs', ...snapshots]);
  return mutantsApply && testsPass && snapshotsPass;
}

async function main(): Promise<boolean> {
  const args = process.argv.slice(2);
  if (args.includes('--help') || args.includes('-h')) {
    console.log(`${USAGE}\n\n${NOT_RECORDED}`);
    return true;
  }
  const { filter, options } = parseCLI(['vitest', ...args]);
  const paths = filter.filter((word) => /\btests?\b/.test(word));
  const titles = filter.filter((word) => !paths.includes(word));
  if (titles.length > 0) options.testNamePattern = titles.join('|');
  const isNamed = (path: string) =>
    filter.some((word) => (path + readFileSync(path)).includes(word));
  const snapshots = filter.length > 0 ? SNAPSHOT_TESTS.filter(isNamed) : SNAPSHOT_TESTS;
  const before = readRecorded();
  const succeeded = await record(paths, snapshots, options);
  const changed = [...readRecorded()].filter(([path, text]) => text !== before.get(path));
  if (changed.length === 0) console.log('No recorded file changed.');
  else console.log('These files changed. Review them, and the text around each changed number:');
  printList(changed.map(([path]) => path));
  console.log(succeeded ? NOT_RECORDED : 'Fix the failures above, and use npm run record again.');
  return succeeded;
}

try {
  process.exitCode = (await main()) ? 0 : 1;
} catch (error) {
  console.error(`${(error as Error).message}\n\n${USAGE}`);
  process.exitCode = 1;
}
