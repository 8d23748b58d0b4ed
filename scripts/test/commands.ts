// Runs the commands of `npm test` and `npm run check`, and adds up their results. A command that
// fails, crashes or runs no tests counts as a failure even if no test has failed.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempDisposableSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative, resolve } from 'node:path';
import { text } from 'node:stream/consumers';
import type { Tier } from './tiers.ts';

type Env = Record<string, string>;

/** Matches a warning from Astro, Vite or TypeDoc. */
const WARNING = /\[WARN\]|\(!\)|\[warning\]/;

const totals = { passed: 0, failed: 0 };
const failures: string[] = [];

// The cache holds stripped types, which dominate the startup of every child process.
process.env['NODE_COMPILE_CACHE'] ??= resolve('node_modules/.cache/node-compile');
process.env['ASTRO_TELEMETRY_DISABLED'] = '1';

export function addFailure(description: string, count = 1): void {
  totals.failed += count;
  failures.push(description);
}

/**
 * Runs a shell command as one check, which a warning also fails. Its output is printed only if it
 * fails, so it can run beside another command.
 */
export async function check(command: string, env: Env = {}): Promise<boolean> {
  const startMs = performance.now();
  console.log(`Starting ${command}`);
  const child = spawn(`(${command}) 2>&1`, {
    shell: true,
    stdio: ['ignore', 'pipe', 'inherit'],
    env: { ...process.env, ...env },
  });
  const [output, [code]] = await Promise.all([text(child.stdout), once(child, 'close')]);
  const hasPassed = code === 0 && !WARNING.test(output);
  const seconds = Math.round((performance.now() - startMs) / 1000);
  if (hasPassed) totals.passed++;
  else addFailure(command);
  console.log(`\n${hasPassed ? 'Passed' : `${output}\nFailed`} in ${seconds} s: ${command}`);
  return hasPassed;
}

const RUNNERS = {
  vitest: {
    script: 'node_modules/vitest/vitest.mjs',
    reporters: (path: string) => [
      '--silent=passed-only',
      '--reporter=dot',
      '--reporter=json',
      `--outputFile=${path}`,
    ],
  },
  playwright: {
    script: 'node_modules/@playwright/test/cli.js',
    reporters: () => ['--add-reporter=json'],
  },
};

/** A file or a group in Playwright's report. */
interface Suite {
  readonly file: string;
  readonly specs: readonly { readonly ok: boolean }[];
  readonly suites?: readonly Suite[];
}

/** The JSON report of Vitest, or that of Playwright, in which neither count has the flaky tests. */
interface Report {
  readonly numPassedTests?: number;
  readonly numFailedTests?: number;
  readonly testResults?: readonly { readonly name: string; readonly status: string }[];
  readonly stats?: { readonly expected: number; readonly unexpected: number };
  readonly suites?: readonly Suite[];
}

function failedFilesOf({ testResults = [], suites = [] }: Report): string[] {
  const hasFailed = (suite: Suite): boolean =>
    suite.specs.some(({ ok }) => !ok) || (suite.suites ?? []).some(hasFailed);
  return [
    ...testResults
      .filter(({ status }) => status === 'failed')
      .map(({ name }) => relative('.', name)),
    ...suites.filter(hasFailed).map(({ file }) => join('tests', file)),
  ];
}

interface RunOptions {
  readonly tier: Tier;
  /** Whether it is correct for no test to run, because the user has selected some files. */
  readonly mayBeEmpty?: boolean;
  readonly env?: Env;
}

/** Runs Vitest or Playwright in the terminal, and returns the number of tests that ran. */
export async function runTests(
  runner: keyof typeof RUNNERS,
  args: readonly string[],
  { tier, mayBeEmpty = false, env = {} }: RunOptions,
): Promise<number> {
  const command = `${runner} ${args.join(' ')}`.replace(/(.{100}).+/, '$1…');
  console.log(`\nStarting the ${tier} tier: ${command}`);
  using directory = mkdtempDisposableSync(join(tmpdir(), 'ferrisdb-test-'));
  const path = join(directory.path, 'report.json');
  const { script, reporters } = RUNNERS[runner];
  const child = spawn(process.execPath, [script, ...args, ...reporters(path)], {
    stdio: ['ignore', 'inherit', 'inherit'],
    env: { ...process.env, ...env, TEST_TIER: tier, PLAYWRIGHT_JSON_OUTPUT_FILE: path },
  });
  const [code] = await once(child, 'close');
  const report: Report = existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')) : {};
  const passed = report.stats?.expected ?? report.numPassedTests ?? 0;
  const failed = report.stats?.unexpected ?? report.numFailedTests ?? 0;
  totals.passed += passed;
  const isEmpty = passed === 0 && !(existsSync(path) && mayBeEmpty);
  if (code !== 0 || failed > 0 || isEmpty) {
    const repeats = failedFilesOf(report).map((file) => `npm test -- --tier=${tier} ${file}`);
    addFailure(repeats.join('\n  ') || `the ${tier} tier: ${command}`, failed || 1);
  }
  return passed + failed;
}

/** Prints what has failed, and then the line `N passed, N failed`. */
export function finish(): void {
  if (failures.length > 0) console.log(`\nFailed:\n  ${failures.join('\n  ')}`);
  console.log(`\nFinished in ${Math.round(process.uptime())} s`);
  console.log(`${totals.passed} passed, ${totals.failed} failed`);
  process.exitCode = failures.length > 0 ? 1 : 0;
}
