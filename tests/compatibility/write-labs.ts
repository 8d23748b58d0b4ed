// Creates the runs that no figure's buttons produce: those of the storage lab, the consoles and the
// swarm. write.ts calls it.

import type { LsmAction } from '../../src/kit/worlds/lsm/world.ts';
import type { LiveMoment } from '../../src/labs/live/run/live-link.ts';
import { importFrom } from './checkout.ts';

type Engine = typeof import('../../engine/index.ts');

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

/** Returns a run with every action of the storage lab, as a link and as session storage. */
export async function storageLabRun(
  checkout: string,
): Promise<{ link: string; session: Record<string, string> }> {
  const { storageLab } = await importFrom(checkout, 'src/kit/worlds/lsm/scenario.ts');
  const { fork, rootBranch } = await importFrom(checkout, 'src/kit/play/branches.ts');
  const { run, scriptOf } = await importFrom(checkout, 'src/kit/play/history.ts');
  const { encodeLink } = await importFrom(checkout, 'src/kit/play/link.ts');
  const { saveRun } = await importFrom(checkout, 'src/kit/play/saved-run.ts');
  const history = { ...scriptOf(storageLab), actions: [...storageLab.script, ...STORAGE_ACTIONS] };
  const cursor = 40;
  const root = rootBranch(history, 'script');
  const branches = fork(root, run(storageLab, history), cursor, { do: 'cut' }, storageLab);
  const session = new Map<string, string>();
  const value = { setItem: session.set.bind(session) };
  Object.defineProperty(globalThis, 'sessionStorage', { value });
  saveRun(storageLab, { branches, cursor });
  const link = encodeLink(storageLab.id, { history, cursor });
  return { link, session: Object.fromEntries(session) };
}

/** Returns links to Raft clusters, by figure. */
export async function raftLinks(checkout: string): Promise<Record<string, string>> {
  const { ClusterConsole }: Engine = await importFrom(checkout, 'engine/index.ts');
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

/** Returns links that the live cluster replays. */
export async function databaseLinks(
  checkout: string,
): Promise<{ moment: LiveMoment; link: string }[]> {
  const { DatabaseConsole }: Engine = await importFrom(checkout, 'engine/index.ts');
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
