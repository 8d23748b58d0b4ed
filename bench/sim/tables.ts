// Formats the simulator's results as tables, for both the report and the Benchmarks page.

import type { Floor } from '../../scripts/sim/floor.ts';
import { percentMore, type SimResult } from './marks.ts';

interface Table {
  readonly head: string[];
  readonly rows: string[][];
}

export function speedTable({ calm, busy, database: { today, first } }: SimResult): Table {
  const rows = [...calm, { load: '100 writes a second', ...busy }].map(
    ({ load, silent, recorded }) => [`five servers, ${load}`, shown(silent), shown(recorded)],
  );
  rows.push(['the distributed database, 100 transactions a second', shown(today), '']);
  if (first !== undefined) rows.push(['the same when it first worked', shown(first), '']);
  return { head: ['what', 'times real time', 'with every event kept'], rows };
}

export function floorTable({ busy, database }: SimResult): Table {
  const cells = (part: keyof Floor) =>
    [busy.floor[part], database.floor[part]].map(
      ({ count, timesRealTime }) => `${shown(timesRealTime)} (${shown(count)} ${part} a second)`,
    );
  return {
    head: ['times real time with', 'five servers', 'the distributed database'],
    rows: [
      ['steps that do nothing', ...cells('steps')],
      ['and messages made and read', ...cells('messages')],
      ['and log records written', ...cells('records')],
    ],
  };
}

export function listenerTable({ busy }: SimResult): Table {
  const more = (speed: number) => `${shown(percentMore(busy.silent, speed))} % more time`;
  const rows = [
    ['made and dropped', more(busy.told)],
    ['kept as they are, by the recorder', more(busy.recorded)],
    ['kept as bare values in long arrays', more(busy.packed)],
  ];
  return { head: ['events are', 'at 100 writes a second'], rows };
}

export function markTable({ marks }: SimResult): Table {
  const rows = marks.map(({ what, unit, bound, wanted, reached, limit, passed }) => [
    what,
    `${bound} ${wanted} ${unit}`,
    `${shown(reached)} (limit: ${shown(limit)})`,
    passed ? 'reached' : 'not reached',
  ]);
  return { head: ['what', 'wanted', 'this run', 'verdict'], rows };
}

const shown = (value: number) =>
  value.toLocaleString('en', { maximumFractionDigits: value < 20 ? 1 : 0 });
