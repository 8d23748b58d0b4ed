// The drawings on the preview images, one for each part of the site and for a few chapters. They
// are schematic, so they contain no numbers.

import {
  arrow,
  type Box,
  bolt,
  box,
  COMMITTED,
  cells,
  circle,
  coin,
  DURABLE,
  disk,
  field,
  hollow,
  type Look,
  label,
  line,
  memory,
  PENDING,
  PLAIN,
  type Point,
  server,
  solid,
  VOLATILE,
} from './objects.ts';

export interface Drawing {
  /** A noun phrase for the image's alternative text. */
  readonly description: string;
  /** Returns SVG elements that fit a square of `DRAWING_PX`. */
  readonly draw: () => string[];
}

export const DRAWING_PX = 480;

const times = (count: number, look: Look): Look[] => Array<Look>(count).fill(look);

function stores(): string[] {
  const buckets = [['eel', 'ant'], ['dab'], [], ['bee', 'fly'], ['cod']];
  const sorted = buckets.flat().sort();
  const lookOf = (key: string): Look => (key === 'cod' ? solid('c-current') : field('key'));
  return [
    memory([0, 20, 480, 250], 'Hash table'),
    cells([18, 80, 444, 170], times(buckets.length, hollow('line-strong'))),
    ...buckets.flatMap((keys, column) =>
      keys.map((key, row) => box([28 + column * 90.4, 92 + row * 66, 62, 56], lookOf(key), key)),
    ),
    memory([0, 310, 480, 150], 'Sorted list'),
    cells([18, 372, 444, 64], sorted.map(lookOf), sorted),
  ];
}

function sync(): string[] {
  const writes = ['put', 'put', 'delete', 'put', 'put'];
  return [
    memory([0, 30, 480, 160]),
    cells([18, 92, 444, 76], times(5, VOLATILE), writes),
    bolt([430, 36]),
    ...[59, 150, 240].map((x) => arrow([x, 202], [x, 288], 'c-durable')),
    label([262, 242], 'sync', 'c-durable', 'start'),
    disk([0, 300, 480, 160]),
    cells([18, 362, 444, 76], [...times(3, DURABLE), ...times(2, hollow('c-lost'))], writes),
    line('M292 436l78-72M382 436l78-72', 'c-lost'),
  ];
}

function levels(): string[] {
  const tables: Box[] = [
    [60, 222, 350, 38],
    [110, 272, 330, 38],
  ];
  return [
    memory([0, 20, 480, 120]),
    box([18, 76, 444, 46], VOLATILE),
    label([34, 98], 'memtable', 'c-volatile', 'start'),
    disk([0, 164, 480, 306]),
    ...tables.map((table) => box(table, DURABLE)),
    cells([18, 340, 444, 42], times(3, DURABLE)),
    cells([18, 410, 444, 42], times(6, DURABLE)),
    line('M350 0V431', 'c-current'),
    ...[99, 241, 291, 361, 431].map((y) =>
      circle([350, y], 11, { ...solid('c-current'), edge: 'surface' }),
    ),
  ];
}

function conflict(): string[] {
  return [
    line('M70 60V400M410 60V440'),
    circle([70, 40], 36, PLAIN, 'T1'),
    circle([410, 40], 36, PLAIN, 'T2'),
    box([5, 110, 130, 56], PLAIN, 'read'),
    box([345, 140, 130, 56], PLAIN, 'read'),
    box([5, 260, 130, 56], PENDING, 'write'),
    box([345, 290, 130, 56], PENDING, 'write'),
    box([5, 380, 130, 56], COMMITTED, 'commit'),
    box([345, 416, 130, 56], hollow('c-current'), 'abort'),
    box([182, 196, 116, 64], field('key'), 'balance'),
    arrow([190, 188], [143, 146], 'ink'),
    arrow([294, 188], [337, 168], 'ink'),
    arrow([143, 288], [188, 268], 'ink'),
    arrow([337, 314], [290, 268]),
  ];
}

function coordinator([x, y]: Point, name: string, role?: 'leader' | 'crashed'): string {
  const log = role === 'crashed' ? times(4, hollow('c-lost')) : [...times(3, COMMITTED), PENDING];
  return server([x - 64, y - 44, 128, 88], name, role) + cells([x - 52, y + 13, 104, 18], log);
}

function ring(): string[] {
  const followers: [string, Point][] = [
    ['B', [414, 225]],
    ['C', [345, 420]],
    ['D', [135, 420]],
    ['E', [66, 225]],
  ];
  return [
    ...followers.flatMap(([name, [x, y]]) => [
      line(`M240 80L${x} ${y}`),
      circle([(240 + x) / 2, (80 + y) / 2], 11, solid('c-current')),
      coordinator([x, y], name),
    ]),
    coordinator([240, 80], 'A', 'leader'),
  ];
}

function storageServers(y: number): string[] {
  const replicas = [
    ['key', 'sequence'],
    ['sequence', 'checksum'],
    ['checksum', 'key'],
  ];
  const accounts: Record<string, string> = { key: 'Ann', sequence: 'Cy', checksum: 'Eve' };
  return replicas.flatMap((ranges, column) => [
    server([2 + column * 174, y, 128, 146], `S${column + 1}`),
    ...ranges.map((range, row) =>
      box([14 + column * 174, y + 55 + row * 44, 104, 36], field(range), accounts[range]),
    ),
  ]);
}

const CLIENT_CABLES = 'M110 56C110 120 240 80 240 150M370 56C370 120 240 80 240 150';
const STORAGE_CABLES = 'M240 230C240 310 66 260 66 332M240 230V332M240 230C240 310 414 260 414 332';

/** Draws the bank around its leader, and the cables behind it. */
function bank(role: 'leader' | 'crashed'): string[] {
  const isDown = role === 'crashed';
  return [
    line(`${CLIENT_CABLES}${STORAGE_CABLES}M66 194H414`, 'line-strong', isDown),
    box([20, 4, 180, 54], PLAIN, 'Ann pays Eve'),
    box([280, 4, 180, 54], PLAIN, 'Cy pays Ann'),
    coordinator([66, 194], 'B'),
    coordinator([240, 194], 'A', role),
    coordinator([414, 194], 'C'),
    ...storageServers(332),
  ];
}

function cluster(): string[] {
  const committed = [153, 327].map((x) => coin([x, 284], COMMITTED));
  return [...bank('leader'), coin([326, 93]), ...committed];
}

function failure(): string[] {
  const lost = coin([327, 284], hollow('c-corrupt')) + line('M307 304l40-40', 'c-corrupt');
  return [...bank('crashed'), bolt([262, 160]), coin([140, 88]), coin([340, 88]), lost];
}

function tableAndIndex(): string[] {
  const names = ['Eve', 'Bob', 'Dee', 'Ann', 'Cy'];
  const cities = ['Oslo', 'Lima', 'Rome', 'Cairo', 'Seoul'];
  const top = (row: number): number => 110 + row * 74;
  return [
    box([0, 4, 480, 52], { ...PLAIN, fill: 'band' }, "WHERE name = 'Bob'"),
    label([56, 84], 'Index', 'ink-soft'),
    label([360, 84], 'Table', 'ink-soft'),
    ...names.toSorted().flatMap((name, entry) => {
      const row = names.indexOf(name);
      const found = name === 'Bob' ? solid('c-current') : undefined;
      return [
        box([0, top(entry), 112, 62], found ?? field('key'), name),
        arrow([118, top(entry) + 31], [234, top(row) + 31], found?.fill ?? 'line-strong'),
        cells([240, top(row), 240, 62], times(2, found ?? field('value')), [name, cities[row]!]),
      ];
    }),
  ];
}

function deadlock(): string[] {
  return [
    box([160, 30, 160, 70], field('key'), 'Ann’s row'),
    box([160, 380, 160, 70], field('key'), 'Bob’s row'),
    circle([50, 240], 48, PLAIN, 'T1'),
    circle([430, 240], 48, PLAIN, 'T2'),
    arrow([180, 108], [88, 200], 'ink'),
    arrow([88, 280], [180, 372]),
    arrow([300, 372], [392, 280], 'ink'),
    arrow([392, 200], [300, 108]),
    label([124, 136], 'locked by', 'ink', 'end'),
    label([124, 344], 'waits for', 'c-current', 'end'),
    label([356, 344], 'locked by', 'ink', 'start'),
    label([356, 136], 'waits for', 'c-current', 'start'),
  ];
}

function roundTrips(): string[] {
  const lane = (y: number, name: string, trips: number, color: string): string[] => [
    label([0, y], name, color, 'start'),
    box([0, y + 28, 480, 40], { ...PLAIN, fill: 'band' }, 'application'),
    line(`M16 ${y + 70}${'l14 88l14-88'.repeat(trips)}`, color),
    box([0, y + 160, 480, 40], { ...PLAIN, fill: 'band' }, 'database'),
  ];
  return [
    ...lane(12, 'A query for each row', 16, 'c-current'),
    ...lane(272, 'A join', 1, 's-committed'),
  ];
}

function record(): string[] {
  const fields = ['checksum', 'length', 'key', 'value'];
  return [
    box([120, 10, 240, 60], PLAIN, 'put(key, value)'),
    arrow([240, 78], [240, 142]),
    box([0, 152, 130, 76], field('checksum'), 'checksum'),
    cells([138, 152, 342, 76], fields.slice(1).map(field), fields.slice(1)),
    disk([0, 310, 480, 160]),
    line('M2 236L292 372M478 236L370 372', 'c-current', true),
    cells([18, 372, 353, 76], [...times(3, DURABLE), solid('c-current')]),
  ];
}

function logs(): string[] {
  const entries = [
    [...times(4, COMMITTED), ...times(2, PENDING)],
    [...times(4, COMMITTED), PENDING],
    times(3, COMMITTED),
  ];
  return [
    ...entries.flatMap((log, row) => [
      server([0, 34 + row * 160, 420, 122], 'ABC'[row]!, row === 0 ? 'leader' : undefined),
      cells([16, 94 + row * 160, log.length * 66 - 8, 46], log),
    ]),
    line('M422 116H474V436H450M474 276H450', 'c-current'),
    ...[276, 436].map((y) => arrow([474, y], [426, y])),
  ];
}

function archive(): string[] {
  const replicas = [2, 176, 350].flatMap((x, index) => [
    server([x, 20, 128, 120], `S${index + 1}`),
    cells([x + 12, 84, 104, 40], times(3, hollow('c-lost'))),
  ]);
  return [
    ...replicas,
    cells([0, 200, 336, 64], times(3, DURABLE), ['backup', 'insert', 'insert']),
    box([356, 200, 124, 64], hollow('c-corrupt'), 'DELETE'),
    arrow([346, 180], [346, 332]),
    disk([0, 340, 480, 130]),
    cells([18, 394, 444, 58], times(5, DURABLE)),
  ];
}

function stream(): string[] {
  return [
    box([0, 60, 200, 130], DURABLE, 'Database'),
    box([280, 60, 200, 130], VOLATILE, 'Cache'),
    arrow([100, 200], [100, 320], 'ink'),
    cells([0, 330, 200, 80], times(4, DURABLE)),
    arrow([210, 370], [272, 370]),
    box([280, 330, 200, 80], PLAIN, 'Consumer'),
    arrow([380, 320], [380, 200]),
  ];
}

export const DRAWINGS = {
  cluster: { draw: cluster, description: 'a cluster that moves money between accounts' },
  stores: { draw: stores, description: 'keys in a hash table and in a sorted list' },
  sync: { draw: sync, description: 'a power cut that loses unsynced writes' },
  levels: { draw: levels, description: 'a read that searches the levels of an LSM tree' },
  conflict: { draw: conflict, description: 'two transactions that write the same key' },
  ring: { draw: ring, description: 'a leader that sends messages to its followers' },
  logs: { draw: logs, description: 'a leader that replicates its log' },
  tableAndIndex: {
    draw: tableAndIndex,
    description: 'an index that points to the rows of a table',
  },
  roundTrips: { draw: roundTrips, description: 'the round trips of a loop and of a join' },
  deadlock: { draw: deadlock, description: 'two transactions that wait for each other' },
  record: { draw: record, description: 'a record that is appended to a log' },
  failure: { draw: failure, description: 'a cluster that loses a transfer in a crash' },
  archive: { draw: archive, description: 'a log that is replayed up to a mistaken DELETE' },
  stream: { draw: stream, description: 'a consumer that applies a log to a cache' },
} satisfies Record<string, Drawing>;

export type DrawingName = keyof typeof DRAWINGS;
