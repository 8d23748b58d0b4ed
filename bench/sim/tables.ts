// Formats the simulator's results as tables, for the report and bench/README.md.

import type { Floor } from './floor.ts';
import type { SimSpeeds } from './run.ts';

interface Table {
  readonly head: string[];
  readonly rows: string[][];
}

export function speedTable({ calm, busy, database: { today } }: SimSpeeds): Table {
  const rows = [...calm, { load: '100 writes a second', ...busy }].map(
    ({ load, silent, recorded }) => [
      `five servers, ${load.replace('a second', 'per second')}`,
      shown(silent),
      shown(recorded),
    ],
  );
  rows.push(['the distributed database, 100 transactions per second', shown(today), '']);
  return { head: ['workload', 'times real time', 'with all events recorded'], rows };
}

export function floorTable({ busy, database }: SimSpeeds): Table {
  const cells = (part: keyof Floor) =>
    [busy.floor[part], database.floor[part]].map(
      ({ count, timesRealTime }) => `${shown(timesRealTime)} (${shown(count)} ${part} per second)`,
    );
  return {
    head: ['times real time with', 'five servers', 'the distributed database'],
    rows: [
      ['empty steps', ...cells('steps')],
      ['plus encoding and decoding messages', ...cells('messages')],
      ['plus writing log records', ...cells('records')],
    ],
  };
}

export function listenerTable({ busy }: SimSpeeds): Table {
  const more = (speed: number) => `${shown((busy.silent / speed - 1) * 100)}% more time`;
  const rows = [
    ['created and discarded', more(busy.told)],
    ['stored as objects by the recorder', more(busy.recorded)],
  ];
  return { head: ['events are', 'at 100 writes per second'], rows };
}

const shown = (value: number) =>
  value.toLocaleString('en', { maximumFractionDigits: value < 20 ? 1 : 0 });
