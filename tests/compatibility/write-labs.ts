// Creates the runs that no figure's buttons produce: those of the labs, the SQLite figures, the
// consoles and the swarm. write.ts calls it.

import type { AnyScenario } from '../../src/kit/play/scenario.ts';
import type { LiveMoment } from '../../src/labs/live/run/live-link.ts';
import type { Preset } from '../../src/labs/transactions/presets.ts';
import type { LsmAction } from '../../src/systems/store/lsm/world.ts';
import { importFrom } from './checkout.ts';
import { scenariosIn } from './scenarios.ts';

const SITE = 'https://example.org/';
const STORAGE_ACTIONS: readonly LsmAction[] = [
  { do: 'put', key: 'crab', value: 'red 🦀' },
  { do: 'delete', key: 'owl' },
  { do: 'flush' },
  { do: 'many' },
  { do: 'get', key: 'crab' },
  { do: 'scan', key: 'ant' },
  { do: 'sync', isOn: false },
  { do: 'put', key: 'eel', value: 'unsynced' },
  { do: 'cut' },
  { do: 'restart' },
  { do: 'put', key: 'elk', value: 'brown' },
  { do: 'cut' },
  { do: 'restart' },
  { do: 'many' },
  { do: 'compact' },
];

const fragmentOf = (url: string): string => url.slice(url.indexOf('#'));
const figureOf = (fragment: string): string => fragment.slice('#f='.length, fragment.indexOf('.'));

/** A lab's run, as a link and as session storage. */
interface LabRun {
  link: string;
  session: Record<string, string>;
}

/** Returns a run with every action of the storage lab. */
export async function storageLabRun(checkout: string): Promise<LabRun> {
  const { storageLab } = await importFrom(checkout, 'src/systems/store/lsm/scenario.ts');
  return labRun(checkout, storageLab, STORAGE_ACTIONS, { do: 'cut' });
}

/** Returns a run of the transaction lab with every preset, isolation level and operation. */
export async function transactionLabRun(checkout: string): Promise<LabRun> {
  const from = (name: string) => importFrom(checkout, `src/labs/transactions/${name}.ts`);
  const { transactionLab, startOf } = await from('scenario');
  const { PRESETS } = await from('presets');
  const { operationsOf } = await from('operations');
  const [ann, bob] = [operationsOf('Ann'), operationsOf('Bob')];
  const actions = [
    ...PRESETS.flatMap(({ name, operations }: Preset) => [startOf(name), ...operations]),
    { do: 'start', isolation: 'serializable', key: 'crab', value: 'red 🦀' },
    ...[ann.scan('a..m'), bob.delete('crab'), bob.commit, ann.put('owl', ''), ann.commit],
    ...[bob.scan(''), bob.add('visits', '-2'), bob.rollback],
  ];
  return labRun(checkout, transactionLab, actions, ann.get('stock'));
}

/** The saved run also has a second branch, which begins with `forkAction`. */
async function labRun(
  checkout: string,
  scenario: AnyScenario,
  actions: readonly object[],
  forkAction: object,
): Promise<LabRun> {
  const { fork, rootBranch } = await importFrom(checkout, 'src/kit/play/branches.ts');
  const { run, scriptOf } = await importFrom(checkout, 'src/kit/play/history.ts');
  const { encodeLink } = await importFrom(checkout, 'src/kit/play/link.ts');
  const { saveRun } = await importFrom(checkout, 'src/kit/page/saved-run.ts');
  const history = { ...scriptOf(scenario), actions: [...scenario.script, ...actions] };
  const cursor = 40;
  const root = rootBranch(history, 'script');
  const branches = fork(root, run(scenario, history), cursor, forkAction, scenario);
  const session = new Map<string, string>();
  const value = { setItem: session.set.bind(session) };
  Object.defineProperty(globalThis, 'sessionStorage', { value, configurable: true });
  saveRun(scenario, { branches, cursor });
  const link = encodeLink(scenario.id, { history, cursor });
  return { link, session: Object.fromEntries(session) };
}

/** Returns links to Raft clusters, by figure. */
export async function raftLinks(checkout: string): Promise<Record<string, string>> {
  const { ClusterConsole } = await importFrom(checkout, 'engine/console/cluster-console.ts');
  const { linkOf } = await importFrom(checkout, 'scripts/sim/story.ts');
  const cluster = new ClusterConsole({ nodes: 3, seed: 7 }, SITE);
  cluster.run(500);
  cluster.put('crab', 'orange');
  cluster.crash(1);
  cluster.restart(1);
  cluster.put('crab', 'red');
  const links = [cluster.link(), linkOf({ scenario: 'raft-3', seed: 4 })].map(fragmentOf);
  return Object.fromEntries(links.map((link) => [figureOf(link), link]));
}

/** Returns links to the Raft lab: one with each move of a reader, and one with each preset. */
export async function raftLabLinks(checkout: string): Promise<Record<string, string>> {
  const { clusterOfSize } = await importFrom(checkout, 'src/labs/world/scenario.ts');
  const { PRESETS } = await importFrom(checkout, 'src/labs/world/presets.ts');
  const { request, crash, restart, WAIT } = await importFrom(checkout, 'src/systems/raft/moves.ts');
  const moves = [
    request(1, 'crab', 'red'),
    crash(5),
    { do: 'partition', groups: [[1], [2, 3, 4, 5]] },
    { ...request(1, 'crab', 'lost'), events: 12 },
    { do: 'basic', isOn: true },
    { do: 'timeout', node: 2 },
    WAIT,
    restart(5),
    { do: 'heal' },
    { do: 'run', ticks: 200_000 },
    request(2, 'crab'),
  ];
  const presets = Object.keys(PRESETS).map((stage) => ({ do: 'stage', stage }));
  return {
    'world-5': await linkAfter(checkout, clusterOfSize(5), moves),
    'world-7': await linkAfter(checkout, clusterOfSize(7), presets),
  };
}

/** Returns links to the SQLite figures with typed keys, and with a power cut inside a transfer. */
export async function sqliteLinks(checkout: string): Promise<Record<string, string>> {
  const scenarios = await scenariosIn(checkout);
  const { run, scriptOf, actionsAt } = await importFrom(checkout, 'src/kit/play/history.ts');
  const inserts = [43, 44, 45, 999].map((key) => ({ do: 'insert', key }));
  const links: Record<string, string> = {
    'page-tree': await linkAfter(checkout, scenarios.get('page-tree'), [
      ...inserts,
      { do: 'find', key: 44 },
    ]),
  };
  for (const id of ['rollback-journal', 'weaken-syncs']) {
    const scenario = scenarios.get(id);
    const actions = [{ do: 'set', synchronous: 'NORMAL' }, { do: 'transfer' }];
    const transfer = run(scenario, { ...scriptOf(scenario), actions });
    const cut = actionsAt(transfer, transfer.entries.length - 4, { do: 'cut' });
    links[id] = await linkAfter(checkout, scenario, [...cut, { do: 'restart', survivors: 'torn' }]);
  }
  return links;
}

/** Returns the link to a scenario's script, followed by more actions. */
async function linkAfter(
  checkout: string,
  scenario: unknown,
  more: readonly object[],
): Promise<string> {
  const { scriptOf } = await importFrom(checkout, 'src/kit/play/history.ts');
  const { encodeLink } = await importFrom(checkout, 'src/kit/play/link.ts');
  const script = scriptOf(scenario);
  const history = { ...script, actions: [...script.actions, ...more] };
  return encodeLink(script.scenario, { history, cursor: 3 });
}

/** Returns links that the live cluster replays. */
export async function databaseLinks(
  checkout: string,
): Promise<{ moment: LiveMoment; link: string }[]> {
  const { DatabaseConsole } = await importFrom(checkout, 'engine/console/database-console.ts');
  const { linkOf } = await importFrom(checkout, 'scripts/sim/story.ts');
  const { openLiveLink, seedOfLink } = await importFrom(checkout, 'src/labs/live/run/live-link.ts');
  const { replaySetup } = await importFrom(checkout, 'src/labs/live/run/replays.ts');
  const database = new DatabaseConsole({ storage: 4, seed: 7 }, SITE);
  database.split('account/0002');
  // The servers then restart with replicas that they did not receive in key order.
  for (const move of [0, 1, 2, 3]) {
    database.move('account/0000', 11 + ((move + 1) % 4), 11 + move);
    database.run(300);
  }
  for (const node of [1, 11, 12, 13, 14]) {
    database.crash(node);
    database.restart(node);
  }
  database.transfer(0, 3, 30);
  database.run(1_000);
  const swarms = [4, 5].map((seed) => linkOf({ scenario: 'database', seed }));
  return [database.link(), ...swarms].map(fragmentOf).map((link) => ({
    moment: openLiveLink(link, replaySetup(figureOf(link), seedOfLink(link))),
    link,
  }));
}
