// Converts the reports of Vitest and Playwright to counts, and formats the summary of a test run.
//
// A failure is never hidden: a missing, unreadable or empty report counts as one failure, and so
// does a nonzero exit code with no failed test. A test that passes only on retry is flaky, not passed.

import { relative } from 'node:path';

/**
 * @typedef {'passed' | 'failed' | 'flaky' | 'skipped'} Status
 * @typedef {{ name: string, status: Status }} Outcome
 * @typedef {{ name: string, seconds: number, outcomes: Outcome[] }} StepResult
 * @typedef {{ title: string, specs?: PlaywrightSpec[], suites?: PlaywrightSuite[] }} PlaywrightSuite
 * @typedef {{ title: string, file: string, tests: PlaywrightTest[] }} PlaywrightSpec
 * @typedef {{ projectName: string, status: string, annotations: { type: string, description?: string }[] }} PlaywrightTest
 * @typedef {{ fullName: string, status: string, failureMessages?: string[] }} VitestTest
 */

/**
 * @param {{ testResults: { name: string, status: string, assertionResults: VitestTest[] }[] }} report
 * @returns {Outcome[]}
 */
export function vitestOutcomes(report) {
  return report.testResults.flatMap((file) => {
    const path = relative('.', file.name);
    const outcomes = file.assertionResults.map((test) => ({
      name: `${path}: ${test.fullName}`,
      status: vitestStatus(test),
    }));
    // A file also fails if it does not load or one of its hooks throws.
    if (file.status === 'failed' && count(outcomes, 'failed') === 0)
      outcomes.push({ name: path, status: 'failed' });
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
    tests.map(({ projectName, status, annotations }) => {
      // Tests skipped for the same reason get the same name, and so share one line in the summary.
      const skipReason = annotations.find(({ type }) => type === 'skip')?.description;
      return {
        name: `[${projectName}] ${file}: ${skipReason ?? title}`,
        status: PLAYWRIGHT_STATUS[status] ?? 'failed',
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

/**
 * Lists every step, then every test that did not pass. The last line is `N passed, N failed`,
 * followed by `, N skipped` if any test was skipped.
 * @param {StepResult[]} results
 * @param {number} elapsedSeconds
 */
export function summary(results, elapsedSeconds) {
  const all = results.flatMap(({ outcomes }) => outcomes);
  const steps = results.map(({ name, seconds, outcomes }) => {
    const verdict = count(outcomes, 'failed') > 0 ? 'FAIL' : 'ok  ';
    return `${verdict} ${name.padEnd(24)}${seconds.toFixed(1).padStart(7)} s  ${totals(outcomes)}`;
  });
  return [
    ...steps,
    ...listOf(all, 'skipped', 'Skipped'),
    ...listOf(all, 'flaky', 'Flaky, not counted as passed'),
    ...listOf(all, 'failed', 'Failed'),
    '',
    `Finished in ${Math.round(elapsedSeconds)} s`,
    totals(all),
  ].join('\n');
}
