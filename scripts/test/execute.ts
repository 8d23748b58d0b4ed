// Runs one step of a test run. Its output goes to .reports/, and is printed only if the step fails.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, mkdirSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { count, type StepResult, stepLine, stepOutcomes } from './results.mjs';
import type { Step } from './stages.ts';

const REPORTS = '.reports';
const CLEAR_LINE = process.stdout.isTTY ? '\r\x1b[K' : '';

/** The names of the steps in progress. A terminal shows them on its last line. */
const running = new Set<string>();

function showProgress(): void {
  if (!process.stdout.isTTY || running.size === 0) return;
  const seconds = Math.round(process.uptime());
  process.stdout.write(`${CLEAR_LINE}     running ${[...running].join(' and ')} (${seconds} s)`);
}

export async function execute(step: Step): Promise<StepResult> {
  const { name, tests, forbids } = step;
  const prefix = resolve(REPORTS, name.replace(/\W+/g, '-'));
  const files = { TEST_RUN: `${prefix}.run.json`, TEST_REPORT: `${prefix}.json` };
  mkdirSync(REPORTS, { recursive: true });
  rmSync(files.TEST_REPORT, { force: true });
  if (tests) writeFileSync(files.TEST_RUN, JSON.stringify(tests.run));

  const startedMs = performance.now();
  running.add(name);
  const timer = setInterval(showProgress, 1000);
  const code = await runCommand(step.command, { ...step.env, ...files }, `${prefix}.log`);
  clearInterval(timer);
  running.delete(name);

  const output = readFileSync(`${prefix}.log`, 'utf8');
  const readReport = tests && (() => tests.parse(readFileSync(files.TEST_REPORT, 'utf8')));
  const outcomes = stepOutcomes(name, code === 0 && !forbids?.test(output), readReport);
  const result = { name, seconds: (performance.now() - startedMs) / 1000, outcomes };
  const hasDetails = count(outcomes, 'failed') + count(outcomes, 'flaky') > 0;
  console.log(`${CLEAR_LINE}${stepLine(result)}${hasDetails ? `\n\n${output}` : ''}`);
  return result;
}

/** Returns the exit code, or null if a signal ended the command. */
async function runCommand(
  command: string,
  env: Record<string, string>,
  logPath: string,
): Promise<number | null> {
  const log = openSync(logPath, 'w');
  const child = spawn(command, {
    shell: true,
    stdio: ['ignore', log, log],
    env: {
      // Caches type stripping, which dominates the startup of every child process.
      NODE_COMPILE_CACHE: resolve('node_modules/.cache/node-compile'),
      ...process.env,
      ASTRO_TELEMETRY_DISABLED: '1',
      ...env,
    },
  });
  const [code] = await once(child, 'close');
  closeSync(log);
  return code;
}
