// Reads the manual's tables of limits, and pairs each number in them with its probes.

import { globSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { expect } from 'vitest';
import { SIZES, SUBSCRIPTIONS, TRANSACTIONS } from './key-value.ts';
import type { Probe, Probes } from './probe.ts';
import { FLAGS, STATEMENTS } from './sql.ts';

export const PAGES: Readonly<Record<string, Probes>> = {
  'keys-and-values': SIZES,
  transactions: TRANSACTIONS,
  'live-queries': SUBSCRIPTIONS,
  sql: STATEMENTS,
  'command-line': FLAGS,
};

interface Limit {
  readonly title: string;
  readonly size: number;
  readonly code: string;
  readonly probes: readonly Probe[];
}

const UNITS: Readonly<Record<string, number>> = {
  kB: 1e3,
  MB: 1e6,
  M: 1 << 20,
  MiB: 1 << 20,
  seconds: 1000,
};

/** Returns the rows of the tables that have a column named "limit". */
function rowsOf(path: string): string[] {
  const tables = readFileSync(path, 'utf8').match(/^(\|.*\r?\n)+/gm) ?? [];
  return tables
    .filter((table) => /^.*\| limit \|/.test(table))
    .flatMap((table) => table.trim().split('\n').slice(2));
}

function limitsIn(page: string, row: string): Limit[] {
  const [name = '', ...cells] = row.slice(2).replaceAll('`', '').split(' |');
  const [, probes = []] =
    Object.entries(PAGES[page] ?? {}).find(([key]) => name.startsWith(key)) ?? [];
  const numbers = [...cells.join(' ').matchAll(/(\d[\d,]*) ?(\w*)/g)];
  expect(numbers, `a number in ${row}`).not.toEqual([]);
  return numbers.map(([text, digits, unit], index) => ({
    title: `${page}: ${name}: ${text}`,
    size: Number(digits!.replaceAll(',', '')) * (UNITS[unit!] ?? 1),
    code: /FERRIS_\w+/.exec(row)?.[0] ?? 'FERRIS_TOO_LARGE',
    probes: probes.filter(({ position = 0 }) => position === index),
  }));
}

export const LIMITS: readonly Limit[] = globSync('content/docs/**/*.mdx').flatMap((path) =>
  rowsOf(path).flatMap((row) => limitsIn(basename(path, '.mdx'), row)),
);

export const isLarge = ({ size }: Limit): boolean => size > 1 << 20;

/** Checks that the limit is accepted, and that the error for anything larger names it. */
export async function expectEnforced(limit: Limit): Promise<void> {
  const { size } = limit;
  for (const { attempt, message, slack = 0, code = limit.code } of limit.probes) {
    await attempt(size - slack);
    // Far beyond the limit, another check could fail first and name another limit.
    for (const excessive of size >= 1_000_000 ? [size + 1] : [size + 1, size * 8])
      await expect.soft(attempt(excessive)).rejects.toMatchObject({
        code,
        message: expect.stringMatching(message.replace('#', `\\b${size}\\b`)),
      });
  }
}
