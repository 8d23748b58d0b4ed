// Converts the report of a code run into an exercise verdict.

import type { Verdict } from '../../kit/exercise/check.ts';
import type { CodeReport } from './harness.ts';
import type { WrongLine } from './line-marks.ts';

export function codeVerdict(report: CodeReport): Verdict {
  const { kind, cases, message, line, limitMs = 0, skippedCount = 0 } = report;
  if (kind === 'failed') return { verdict: 'open', message: `Your code was not run. ${message}` };
  if (kind === 'broken') {
    const where = line === undefined ? '' : ` at line ${line}`;
    return { verdict: 'wrong', message: `Your code fails${where} before any case can run.` };
  }
  const during = message ? ` in the case “${message}”` : '';
  if (kind === 'cancelled') return { verdict: 'open', message: `You stopped the run${during}.` };
  if (kind === 'stopped') {
    const message = `Your code timed out after ${limitMs / 1000} seconds${during}.`;
    return { verdict: 'wrong', message };
  }
  if (skippedCount > 0) {
    const total = cases.length + skippedCount;
    return {
      verdict: 'wrong',
      message: `Case ${cases.length} of ${total} fails, so the run ended there.`,
    };
  }
  const passed = cases.filter((result) => result.passed).length;
  if (passed === cases.length) return { verdict: 'right', message: `All ${passed} cases pass.` };
  return { verdict: 'wrong', message: `${passed} of ${cases.length} cases pass.` };
}

/** Returns the line to mark in the editor. If several cases fail, uses the first with a line. */
export function wrongLine(report: CodeReport | undefined): WrongLine | undefined {
  const { line, message, cases = [] } = report ?? {};
  if (line !== undefined) return { line, message: message ?? '' };
  const failed = cases.find((result) => result.line !== undefined);
  return failed?.line === undefined
    ? undefined
    : { line: failed.line, message: failed.message ?? '' };
}
