// The text of `help()`: an example of every call. The examples of a topic run in order.

import { invalid } from './messages.ts';

type Example = readonly [code: string, effect: string];

const FAULTS = (name: string, server: string): Example[] => [
  [`${name}.crash('${server}')`, 'cuts the power to a server'],
  [`${name}.restart('${server}')`, 'restarts it from its disk'],
  [`${name}.pause('B')`, 'suspends a server'],
  [`${name}.resume('B')`, 'lets it continue'],
  [`${name}.partition(['A'])`, 'cuts a group off from the other servers'],
  [`${name}.heal()`, 'restores the network'],
  [`${name}.act({ do: 'clock', node: 'A', ratePpm: 50000 })`, 'injects any other fault'],
];

const END = (name: string): Example[] => [
  [`${name}.step()`, 'runs until the next event'],
  [`${name}.events('raft.role')`, 'prints events'],
  [`${name}.link()`, 'returns a link that replays the run'],
  [`${name}.nowMs`, 'the virtual time'],
  [`${name}.hash`, 'a hash of all events'],
  [`${name}.toString()`, 'summarizes the state'],
  [`${name}.help()`, 'prints this list'],
];

/** The examples for each object, by the name that the manual gives to its variable. */
export const EXAMPLES = {
  ferrisdb: [
    ["ferrisdb.put('crab', 'orange')", 'sets a key'],
    ["ferrisdb.get('crab')", 'reads a key'],
    ["ferrisdb.has('crab')", 'reports whether a key exists'],
    ["ferrisdb.scan('c')", 'lists the keys with a prefix, or all keys'],
    ["ferrisdb.watch('crab')", 'waits in the background for a change'],
    ["ferrisdb.delete('crab')", 'deletes a key'],
    ["ferrisdb.add('visits', 2)", 'adds to a counter'],
    ["ferrisdb.merge('visits', 'max', 5)", 'applies add, and, or, xor, min or max'],
    ["ferrisdb.getNumber('visits')", 'reads a counter'],
    ["ferrisdb.deleteRange({ prefix: 'visit' })", 'deletes a range of keys'],
    ["ferrisdb.batch([{ type: 'put', key: 'a', value: '1' }])", 'writes atomically'],
    ["ferrisdb.transact(async (tx) => tx.put('b', await tx.get('a')))", 'runs a transaction'],
    ['s = await ferrisdb.snapshot()', "freezes a view, for s.get('a')"],
    ["ferrisdb.sql('SELECT 6 * 7 AS answer')", 'runs SQL, including BEGIN and COMMIT'],
    ['ferrisdb.files()', 'lists the files'],
    ["ferrisdb.dump('wal')", 'explains the bytes of a file'],
    ['ferrisdb.crash()', 'kills the database and recovers it'],
    ['ferrisdb.flush()', 'writes the memtable to a sorted table'],
    ['ferrisdb.compact()', 'merges the sorted tables'],
    ['ferrisdb.stats()', 'prints the counters'],
    ['ferrisdb.properties()', 'prints the size of each level'],
    ['ferrisdb.verify()', 'checks every file'],
    ["ferrisdb.open({ files: 'memory' })", "chooses the storage: 'memory', 'opfs' or 'idb'"],
    ['ferrisdb.open({ files: memoryFiles() })', 'also opfsFiles, idbFiles and wrapFiles'],
    ['ferrisdb.open({ watch: true })', 'reopens it, and prints every engine event'],
    ['ferrisdb.open({ simulate: { seed: 7 } })', 'uses a disk on which crash cuts the power'],
    ["db = await ferrisdb.open('pets')", 'switches to another database'],
    ['ferrisdb.databases()', 'lists the databases in this browser'],
    ["ferrisdb.destroy('pets')", 'deletes one permanently'],
    ['ferrisdb.close()', 'closes the database'],
    ['ferrisdb.figures()', 'lists the figures on this page'],
    ['f = await ferrisdb.figure()', 'connects to the figure in view; see f.help()'],
    ['c = await ferrisdb.cluster({ nodes: 5, seed: 7 })', 'simulates Raft; see c.help()'],
    ['d = await ferrisdb.distributed({ storage: 5 })', 'simulates a cluster; see d.help()'],
    ['engine = await ferrisdb.load()', 'returns the engine module'],
    ["ferrisdb.help('figure')", "also 'cluster' or 'distributed'"],
  ],
  f: [
    ['f.actions()', 'lists what the figure can do'],
    ['f.act(1)', 'plays an action: its number, its label, or an object'],
    ["f.put('crab', 'orange')", 'plays a write, if the figure takes your keys'],
    ["f.delete('crab')", 'plays a delete'],
    ['f.step()', 'shows the next step, as Step does'],
    ['f.back()', 'shows the previous step'],
    ['f.seek(5)', "moves to an event, or to 'start' or 'end'"],
    ["f.seek('end')", 'skips the rest of the playback'],
    ['f.scan()', 'lists the keys at the step that the figure shows'],
    ["f.get('crab')", 'reads one key'],
    ["f.sql('SELECT name FROM sqlite_schema')", 'queries the tables'],
    ['f.files()', 'lists the files'],
    ["f.dump('wal')", 'explains the bytes of a file'],
    ["f.server('A').scan()", 'reads one server of a cluster'],
    ['f.database(1).scan()', 'reads one of several databases'],
    ['f.state()', 'returns the data that the figure draws'],
    ['f.link()', 'returns a share link to this step'],
    ['f.help()', 'prints this list'],
  ],
  c: [
    ['c.run(1000)', 'advances virtual time, in milliseconds'],
    ["c.put('crab', 'orange')", 'sets a key'],
    ["c.get('crab')", 'reads a key'],
    ['c.leader()', 'finds the leader'],
    ['c.status()', 'prints the role, term and log of each server'],
    ...FAULTS('c', 'A'),
    ['c.history()', "returns the client's operations"],
    ["c.files('A')", 'lists the files of a server'],
    ["c.dump('A', 'rft')", 'explains the bytes of a file'],
    ...END('c'),
  ],
  d: [
    ['d.transfer(0, 1, 30)', 'moves money between accounts 0 to 3'],
    ['d.sum()', 'totals the accounts'],
    ["d.split('account/0002')", 'splits a range'],
    ["d.move('account/0002', 'S1', 'S5')", 'moves a replica'],
    ["d.drain('S2')", 'moves all replicas off a server'],
    ['d.leader()', 'finds the leader of the coordinators'],
    ['d.status()', 'prints the ranges and servers'],
    ...FAULTS('d', 'S1'),
    ['d.run(1000)', 'advances virtual time, in milliseconds'],
    ["d.put('crab', 'orange')", 'sets a key'],
    ["d.get('crab')", 'reads a key'],
    ["d.scan('account/')", 'lists the keys with a prefix, or all keys'],
    ["d.transact(async (tx) => tx.put('a', '1'))", 'runs a transaction'],
    ["d.delete('crab')", 'deletes a key'],
    ["d.db.has('crab')", 'calls any other method of a database'],
    ['d.metrics()', 'prints the counters of each server'],
    ['d.system()', "prints the cluster's metadata"],
    ["d.files('S3')", 'lists the files of a server'],
    ["d.dump('S3', 'wal')", 'explains the bytes of a file'],
    ...END('d'),
  ],
} satisfies Record<string, Example[]>;

export type Topic = keyof typeof EXAMPLES;

/** The call of `ferrisdb` that returns each object. */
export const CREATORS = { f: 'figure', c: 'cluster', d: 'distributed' } as const;

/** A longer example pushes its comment to the right. */
const CODE_COLUMNS = 42;

/** Returns the first example of a member, or undefined if the object has no such member. */
export function exampleOf(topic: Topic, member: string): string | undefined {
  const [code] = EXAMPLES[topic].find(([one]) => memberIn(one) === member) ?? [];
  return code;
}

/** Returns the name of the member that an example uses. */
export function memberIn(code: string): string {
  return /\.(\w+)/.exec(code)?.[1] ?? '';
}

/** @throws FERRIS_INVALID_ARGUMENT unless `name` is absent, or names an object or a call */
export function printHelp(name: unknown = 'ferrisdb'): void {
  const topics = Object.keys(EXAMPLES) as Topic[];
  const topic = topics.find(
    (one) => one === name || (one !== 'ferrisdb' && CREATORS[one] === name),
  );
  const examples = topic
    ? EXAMPLES[topic]
    : EXAMPLES.ferrisdb.filter(([one]) => memberIn(one) === name);
  if (examples.length === 0)
    throw invalid("type help(), help('figure'), help('cluster') or help('distributed')");
  const first = topic && topic !== 'ferrisdb' ? [exampleOf('ferrisdb', CREATORS[topic])] : [];
  const lines = examples.map(([code, effect]) => `${code.padEnd(CODE_COLUMNS)} // ${effect}`);
  console.info([...first, ...lines, '', `Manual: ${siteUrl()}reference/console/`].join('\n'));
}

/** Returns the site's base URL: this module's directory, without any `_astro/…/` suffix. */
export function siteUrl(): string {
  return import.meta.url.replace(/(_astro\/[^/]+\/)?[^/]*$/, '');
}
