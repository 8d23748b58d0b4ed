// Tests that the handwritten reference pages list everything that the source defines.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { ERROR_CODES, type ErrorCode, FerrisError } from '../../../engine/base/errors.ts';
import { CLUSTER_OPTIONS, ClusterConsole } from '../../../engine/console/cluster-console.ts';
import { FerrisConsole } from '../../../engine/console/console.ts';
import { DatabaseConsole, DISTRIBUTED_OPTIONS } from '../../../engine/console/database-console.ts';
import { FigureConsole } from '../../../engine/console/figure/figure-console.ts';
import { SimulationConsole } from '../../../engine/console/simulation-console.ts';
import { LevelError, toLevelError } from '../../../engine/level/errors.ts';
import { SURVIVALS } from '../../../engine/sim/actions.ts';

const page = (slug: string) => readFileSync(`content/docs/${slug}.mdx`, 'utf8');
const CODES = Object.keys(ERROR_CODES) as ErrorCode[];

/** Returns the text of the console page between a heading and the next one. */
function section(heading: string): string {
  const sections = page('reference/console').split(/^#+ /m);
  return sections.find((text) => text.startsWith(`${heading}\n`)) ?? '';
}

/** Returns the names in the first column of these sections' tables. */
function documented(...headings: string[]): string[] {
  const rows = headings.flatMap((heading) => [...section(heading).matchAll(/^\| `(\w+)/gm)]);
  return rows.map(([, name = '']) => name).sort();
}

function members({ prototype }: { prototype: object }, ...others: string[]): string[] {
  const names = Object.getOwnPropertyNames(prototype).filter((name) => name !== 'constructor');
  return [...names, ...others].sort();
}

test('the console page lists every member of the consoles', () => {
  expect(documented('The embedded database', 'Choosing the storage')).toEqual(
    members(FerrisConsole, 'load'),
  );
  const common = members(SimulationConsole, 'act', 'toString');
  const own = (names: string[]): string[] => names.filter((name) => !common.includes(name));
  expect(documented('Time and faults')).toEqual(common);
  expect(documented('The Raft cluster')).toEqual(own(members(ClusterConsole)));
  expect(documented('The distributed database')).toEqual(own(members(DatabaseConsole, 'db')));
  expect(documented('The figure on the page')).toEqual(members(FigureConsole));
});

test('the console page names every option of the simulations', () => {
  for (const name of Object.keys(CLUSTER_OPTIONS))
    expect(section('The Raft cluster') + section('Time and faults')).toContain(`\`${name}\``);
  for (const name of Object.keys(DISTRIBUTED_OPTIONS))
    expect(section('The distributed database') + section('Time and faults')).toContain(
      `\`${name}\``,
    );
  for (const name of SURVIVALS) expect(section('Time and faults')).toContain(`\`'${name}'\``);
});

test('the error page has a section for every code', () => {
  const headings = [...page('reference/errors').matchAll(/^### (.*)/gm)];
  expect(headings.map(([, code]) => code)).toEqual(CODES);
});

test('the Level page lists every translated error code', () => {
  const rows = [...page('start/level').matchAll(/^\| `(\w+)` \| `(\w+)`/gm)];
  const translated = CODES.flatMap((code) => {
    const error = toLevelError(new FerrisError(code, 'test'));
    return error instanceof LevelError ? [[code, error.code]] : [];
  });
  expect(rows.map((row) => row.slice(1))).toEqual(translated);
});

test('the simulation guide lists every option of the script', () => {
  const usage = readFileSync('scripts/sim.ts', 'utf8').matchAll(/^\/\/ {3}(--\w+)/gm);
  const rows = readFileSync('docs/simulation.md', 'utf8').matchAll(/^\| `(--\w+)/gm);
  expect([...rows].map(([, flag]) => flag)).toEqual([...usage].map(([, flag]) => flag));
});
