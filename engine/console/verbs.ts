// The remedy for each verb that a reader may try on each of the objects in the console.
//
// A row's key is a verb, followed by its names in other databases and in the book. Its cells are for
// `ferrisdb` and its database, the Raft cluster `c`, the distributed database `d` and a figure `f`.
// An empty cell leads to the verb's example in help.ts, on this object if possible.

import { Database } from '../api/database.ts';
import { CREATORS, EXAMPLES, exampleOf, memberIn, siteUrl, type Topic } from './help.ts';
import { CHOOSE_STORAGE } from './storage-choice.ts';

type Row = Partial<Record<Topic | 'other', string>>;

const BUTTONS = 'f.actions(), which lists what this figure can do';
const PLAYBACK = "f.seek(5), which pauses at an event, or f.seek('end')";
const SERVER_FILES = "d.files('S1'), because each storage server flushes and compacts by itself";
const STATE = { c: 'c.status()', d: 'd.status()', f: 'f.state()' };
const fault = (verb: string): string =>
  `${BUTTONS}; a cluster takes f.act({ do: '${verb}', node: 'A' })`;
const lab = (name: string): string => `{site}lab/${name}/`;

const VERBS: Readonly<Record<string, Row>> = {
  // Data.
  'put set setItem insert write update save append propose': {},
  'get getSync getItem read find fetch lookup': {},
  'getMany mget multiGet': {
    other: "ferrisdb.getMany(['crab', 'lobster'])",
    c: "c.get('crab')",
    d: "d.db.getMany(['crab', 'lobster'])",
    f: "f.get('crab')",
  },
  'has exists contains': { c: "c.get('crab')", f: "f.get('crab')" },
  'delete del remove removeItem rm': { c: "c.put('crab', ''), because this store only sets keys" },
  'clear truncate wipe reset': {
    ferrisdb: "ferrisdb.deleteRange({ gte: '' }), which deletes every key",
    c: 'c = await ferrisdb.cluster()',
    d: 'd = await ferrisdb.distributed()',
    f: "f.seek('start')",
  },
  'add incr increment decr decrement': {},
  'batch putMany mset': {},
  'expire ttl': { other: "ferrisdb.put('crab', 'orange', { ttlMs: 60000 })" },
  'scan scanSync list keys values entries all getAll range getRange prefix iterator forEach createReadStream cursor':
    {
      ferrisdb: "ferrisdb.scan(), or ferrisdb.scan('c') for a prefix",
      c: "c.get('crab') for one key, or c.history() for all operations",
      d: "d.scan(), or d.scan('account/') for a prefix",
    },
  'size count length': {
    ferrisdb: '(await ferrisdb.scan()).length, or ferrisdb.stats() for bytes',
    c: STATE.c,
    d: '(await d.scan()).length',
    f: '(await f.scan()).length',
  },
  watch: {},
  'on listen': {
    other: "ferrisdb.watch('crab') for a key, or ferrisdb.open({ watch: true }) for all events",
    c: 'c.events()',
    d: "d.db.watch('crab') for a key, or d.events()",
  },
  'sql query exec execute select prepare createTable explain sqlDatabase': {},
  'transact transactSync tx txn transaction': {},
  'begin commit rollback abort': {
    other: "ferrisdb.transact(async (tx) => tx.put('a', '1')), or ferrisdb.sql('BEGIN')",
    d: "d.transact(async (tx) => tx.put('a', '1'))",
    f: BUTTONS,
  },
  'snapshot versions mvcc': {},

  // Storage.
  'open use create': {},
  'destroy drop deleteDatabase': {},
  'storage backend setStorage setBackend useMemory memory opfs idb memoryFiles opfsFiles idbFiles':
    { other: CHOOSE_STORAGE },
  'files ls dir': {},
  'dump cat hexdump': {},
  'memtable skiplist': {
    ...STATE,
    ferrisdb: `ferrisdb.dump('wal') for its writes, or ferrisdb.stats() for its size; ${lab('storage')} draws one`,
    d: "d.dump('S1', 'wal') for its writes",
  },
  'wal log logs': {
    ferrisdb: "ferrisdb.dump('wal')",
    c: "c.dump('A', 'rft'), or c.status()",
    d: "d.dump('A', 'rft'), or d.dump('S1', 'wal')",
    f: "f.files(), and then f.dump('wal')",
  },
  'sstable sstables sst bloom filter index manifest': {
    ferrisdb: "ferrisdb.flush(), and then ferrisdb.dump('sst') or ferrisdb.dump('man')",
    c: "c.files('A')",
    d: "d.files('S1')",
    f: "f.files(), and then f.dump('sst') or f.dump('man')",
  },
  'tables schema': {
    other: "ferrisdb.sql('SELECT * FROM sqlite_schema'), or ferrisdb.files() for sorted tables",
    f: "f.sql('SELECT * FROM sqlite_schema'), or f.files() for sorted tables",
  },
  'properties levels lsm tree': STATE,
  'stats status state info metrics cache': STATE,
  'show draw view inspect visualize print': {
    ferrisdb: `ferrisdb.scan(); ${lab('inspector')} draws the bytes of a database in OPFS`,
    c: 'c.link(), which replays this run in a figure',
    d: 'd.status(), or d.link() for a figure',
    f: STATE.f,
  },
  'sync fsync': { other: "ferrisdb.put('crab', 'orange', { sync: 'full' })", f: BUTTONS },
  flush: { d: SERVER_FILES, f: BUTTONS },
  'compact compaction vacuum': { d: SERVER_FILES, f: BUTTONS },
  setOptions: { other: 'ferrisdb.setOptions({ memtableBytes: 65536 }), for the embedded database' },
  'backup checkpoint': {},
  'corrupt damage': { other: `ferrisdb.verify(); ${lab('inspector')} corrupts a copy`, f: BUTTONS },
  'events trace debug': { f: STATE.f, ferrisdb: 'ferrisdb.open({ watch: true })' },
  'json tuple Subspace restore repair withVersionstamp isFerrisError faultyFiles': {
    other: 'engine = await ferrisdb.load(), which has the exports of the package',
  },

  // Faults and clusters.
  'crash kill stop fail powerCut cut': { f: fault('crash') },
  'restart recover revive reboot reopen start': {
    ferrisdb: 'ferrisdb.crash(), which also recovers the database',
    f: fault('restart'),
  },
  'partition isolate disconnect': { f: fault('isolate') },
  'heal reconnect': { f: BUTTONS },
  'leader term nodes servers followers': { c: STATE.c, d: STATE.d, f: STATE.f },
  'elect election failover killLeader crashLeader': {
    ferrisdb: 'c = await ferrisdb.cluster(), and then c.run(1000)',
    c: 'c.crash(c.leader()), and then c.run(1000)',
    d: 'd.crash(d.leader()), and then d.run(1000)',
    f: BUTTONS,
  },
  'ranges shards replicas': { ...STATE, ferrisdb: 'd = await ferrisdb.distributed()' },
  'cluster raft': {},
  'addNode addServer removeNode removeServer': {
    other: 'c = await ferrisdb.cluster({ nodes: 7 }), because its size is fixed at the start',
    d: "d.drain('S2'), or start over with d = await ferrisdb.distributed({ storage: 8 })",
    f: BUTTONS,
  },
  'distributed connect': {},

  // Playback.
  'act press click do': { ferrisdb: 'f = await ferrisdb.figure(), and then f.actions()' },
  'run play tick advance wait sleep': { f: 'f.act(1), which plays the first of f.actions()' },
  'pause resume': { f: PLAYBACK },
  'step next forward': { ferrisdb: 'f = await ferrisdb.figure(), and then f.step()' },
  'back previous prev undo': { c: 'c.link(), whose figure can rewind' },
  'seek rewind replay goto end': {
    f: "f.seek('start'), f.seek(5) or f.seek('end')",
    c: 'c.link(), whose figure can rewind',
  },
  'fork branch': { other: 'f = await ferrisdb.figure()', f: 'f.back(), and then f.act(1)' },
  'link share url': {},
};

const TOPICS = Object.keys(EXAMPLES) as Topic[];

/** Returns every name that `remedyFor` knows, with the calls of `topic` first. */
export function knownNames(topic: Topic): string[] {
  return [
    ...[topic, ...TOPICS].flatMap((one) => EXAMPLES[one].map(([code]) => memberIn(code))),
    ...Object.getOwnPropertyNames(Database.prototype).filter((name) => name !== 'constructor'),
    ...Object.keys(VERBS).flatMap((names) => names.split(' ')),
  ];
}

/** Returns what to type on `topic` instead of one of the known names. */
export function remedyFor(topic: Topic, name: string): string {
  const names = Object.keys(VERBS).find((one) => one.split(' ').includes(name)) ?? name;
  const [verb = name] = names.split(' ');
  const own =
    exampleOf(topic, name) ??
    VERBS[names]?.[topic] ??
    VERBS[names]?.other ??
    exampleOf(topic, verb);
  if (own !== undefined) return `try ${own.replace('{site}', siteUrl())}`;
  if (verb in Database.prototype) {
    const example = exampleOf('ferrisdb', verb) ?? `ferrisdb.${verb}()`;
    if (topic === 'ferrisdb') return `try ${example}`;
    if (topic === 'd') return `try ${example.replace('ferrisdb.', 'd.db.')}`;
    return `the console's own database has it: ${example}`;
  }
  const owner = TOPICS.find((one) => exampleOf(one, verb)) ?? 'ferrisdb';
  const example = exampleOf(owner, verb);
  if (owner === 'ferrisdb') return `try ${example}, which is separate from ${topic}`;
  return `type ${exampleOf('ferrisdb', CREATORS[owner])}, and then ${example}`;
}
