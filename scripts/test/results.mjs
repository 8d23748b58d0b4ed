// Converts the reports of Vitest and Playwright to counts, and formats the summary of a test run.
//
// A failure is never hidden: a missing, unreadable or empty report counts as one failure, and so
// does a nonzero exit code with no failed test. A test that passes only on retry is flaky, not passed.

import { relative, sep } from 'node:path';

const SLOWEST_FILES = 5;
const SLOW_TESTS_LISTED = 20;

/**
 * @typedef {'passed' | 'failed' | 'flaky' | 'skipped'} Status
 * @typedef {{ name: string, status: Status, file?: string, seconds?: number }} Outcome
 * @typedef {{ name: string, seconds: number, outcomes: Outcome[], command?: string, hasTimeLimit?: boolean }} StepResult
 *   `command` repeats the step, or one of its files if the path is appended. `hasTimeLimit` is set
 *   if each of the step's tests should take at most a second.
 * @typedef {{ title: string, specs?: PlaywrightSpec[], suites?: PlaywrightSuite[] }} PlaywrightSuite
 * @typedef {{ title: string, file: string, tests: PlaywrightTest[] }} PlaywrightSpec
 * @typedef {{ projectName: string, status: string, results: { duration: number }[], annotations: { type: string, description?: string }[] }} PlaywrightTest
 * @typedef {{ fullName: string, status: string, tags: string[], duration?: number, failureMessages?: string[] }} VitestTest
 */

/**
 * @param {{ testResults: { name: string, status: string, assertionResults: VitestTest[] }[] }} report
 * @param {{ tier?: string, title?: string }} [run] Vitest reports the tests that the tier or the
 *   title excludes as skipped, although they are not part of the run.
 * @returns {Outcome[]}
 */
export function vitestOutcomes(report, { tier, title = '' } = {}) {
  /** @param {VitestTest} test */
  const isSelected = ({ tags, fullName, status }) =>
    status !== 'skipped' ||
    (!(tier === 'default' && tags.includes('extended')) && new RegExp(title).test(fullName));
  return report.testResults.flatMap((file) => {
    const path = relative('.', file.name).replaceAll(sep, '/');
    const outcomes = file.assertionResults.filter(isSelected).map((test) => ({
      name: `${path}: ${test.fullName}`,
      status: vitestStatus(test),
      file: path,
      seconds: (test.duration ?? 0) / 1000,
    }));
    // A file also fails if it does not load or one of its hooks throws.
    if (file.status === 'failed' && count(outcomes, 'failed') === 0)
      outcomes.push({ name: path, status: 'failed', file: path, seconds: 0 });
    return outcomes;
  });
}

/** @param {VitestTest} test @returns {Status} */
function vitestStatus({ status, failureMessages }) {
  if (status === 'passed') return failureMessages?.length ? 'flaky' : 'passed';
  return status === 'failed' ? 'failed' : 'skipped';
}

/** @type {Record<string, Status>} */
const PLAYWRIGHT_STATUS = { expected: 'passed', flaky: 'flaky', skipped: 'skipped' };

/** @param {Omit<PlaywrightSuite, 'title'>} suite @returns {Outcome[]} */
export function playwrightOutcomes({ specs = [], suites = [] }) {
  const outcomes = specs.flatMap(({ file, title, tests }) =>
    tests.map(({ projectName, status, results, annotations }) => {
      // Tests skipped for the same reason get the same name, and so share one line in the summary.
      const skipReason = annotations.find(({ type }) => type === 'skip')?.description;
      return {
        name: `[${projectName}] ${file}: ${skipReason ?? title}`,
        status: PLAYWRIGHT_STATUS[status] ?? 'failed',
        file: `tests/${file}`,
        seconds: results.reduce((sum, { duration }) => sum + duration, 0) / 1000,
      };
    }),
  );
  return [...outcomes, ...suites.flatMap(playwrightOutcomes)];
}

/**
 * Returns the outcomes of one step. A step without a report, such as the linter, is one check.
 * @param {string} name
 * @param {boolean} succeeded whether the command exited with code 0
 * @param {() => Outcome[]} [readReport]
 * @returns {Outcome[]}
 */
export function stepOutcomes(name, succeeded, readReport) {
  if (!readReport) return [{ name, status: succeeded ? 'passed' : 'failed' }];
  /** @param {string} reason @returns {Outcome} */
  const failure = (reason) => ({ name: `${name}: ${reason}`, status: 'failed' });
  try {
    const outcomes = readReport();
    if (outcomes.length === 0) return [failure('no tests ran')];
    if (succeeded || count(outcomes, 'failed') > 0) return outcomes;
    return [...outcomes, failure('the command failed outside a test')];
  } catch (error) {
    return [failure(`cannot read the report (${error})`)];
  }
}

/** @param {Outcome[]} outcomes @param {Status} status */
export function count(outcomes, status) {
  return outcomes.filter((outcome) => outcome.status === status).length;
}

/** @param {Outcome[]} outcomes */
function totals(outcomes) {
  const skipped = count(outcomes, 'skipped');
  const line = `${count(outcomes, 'passed')} passed, ${count(outcomes, 'failed')} failed`;
  return skipped > 0 ? `${line}, ${skipped} skipped` : line;
}

/** @param {Outcome[]} outcomes @param {Status} status @param {string} heading */
function listOf(outcomes, status, heading) {
  const names = outcomes.filter((outcome) => outcome.status === status).map(({ name }) => name);
  if (names.length === 0) return [];
  return ['', `${heading} (${names.length}):`, ...new Set(names.map((name) => `  ${name}`))];
}

/** @param {Outcome[]} outcomes */
function slowestFiles(outcomes) {
  /** @type {Map<string, number>} */
  const totals = new Map();
  for (const { file, seconds = 0 } of outcomes)
    if (file) totals.set(file, (totals.get(file) ?? 0) + seconds);
  const lines = [...totals]
    .sort(([, a], [, b]) => b - a)
    .slice(0, SLOWEST_FILES)
    .map(([file, seconds]) => `${seconds.toFixed(1).padStart(7)} s  ${file}`);
  return lines.length === 0 ? [] : ['', 'Slowest files:', ...lines];
}

/**
 * Names the tests that are too slow for their tier. They do not fail, because the time of a test
 * also depends on the machine and its load.
 * @param {StepResult[]} results
 */
function slowTests(results) {
  const lines = results
    .flatMap(({ hasTimeLimit, outcomes }) => (hasTimeLimit ? outcomes : []))
    .map(({ name, seconds = 0 }) => ({ name, seconds }))
    .filter(({ seconds }) => seconds > 1)
    .sort((a, b) => b.seconds - a.seconds)
    .map(({ name, seconds }) => `${seconds.toFixed(1).padStart(7)} s  ${name}`);
  if (lines.length === 0) return [];
  const omitted = lines.length - SLOW_TESTS_LISTED;
  return [
    '',
    `Over a second (${lines.length}). Shrink a test that stays here, or tag it "extended":`,
    ...lines.slice(0, SLOW_TESTS_LISTED),
    ...(omitted > 0 ? [`  and ${omitted} more`] : []),
  ];
}

/** @param {StepResult[]} results */
function repeatCommands(results) {
  const lines = results.flatMap(({ command, outcomes }) =>
    outcomes
      .filter(({ status }) => command && (status === 'failed' || status === 'flaky'))
      .map(({ file }) => (file ? `  ${command} ${file}` : `  ${command}`)),
  );
  return lines.length === 0 ? [] : ['', 'To repeat:', ...new Set(lines)];
}

/** @param {StepResult} result */
export function stepLine({ name, seconds, outcomes }) {
  const verdict = count(outcomes, 'failed') > 0 ? 'FAIL' : 'ok  ';
  return `${verdict} ${name.padEnd(20)}${seconds.toFixed(1).padStart(7)} s  ${totals(outcomes)}`;
}

/**
 * Lists the slowest files and tests, and every test that did not pass. The last line is
 * `N passed, N failed`, followed by `, N skipped` if any test was skipped.
 * @param {StepResult[]} results
 * @param {number} elapsedSeconds
 * @param {string} [remedy] what the user must do before the next run
 */
export function summary(results, elapsedSeconds, remedy) {
  const all = results.flatMap(({ outcomes }) => outcomes);
  return [
    ...slowestFiles(all),
    ...slowTests(results),
    ...listOf(all, 'skipped', 'Skipped'),
    ...listOf(all, 'flaky', 'Flaky, not counted as passed'),
    ...listOf(all, 'failed', 'Failed'),
    ...repeatCommands(results),
    ...(remedy ? ['', remedy] : []),
    '',
    `Finished in ${Math.round(elapsedSeconds)} s`,
    totals(all),
  ].join('\n');
}
