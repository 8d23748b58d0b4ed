// Share links of a live run. They have the format of any figure's link, with the time between the
// reader's actions written as `run` actions:
//
//     [{ do: 'run', ticks: 4_500_000 }, { do: 'crash', node: 1 }, { do: 'run', ticks: 200_000 }]

import { DATABASE_BEHAVIOR_VERSION, LINK_TICKS_MAX } from '../../../kit/engine.ts';
import { decodeLink, encodeLink, type Opened } from '../../../kit/play/link.ts';
import { type DatabaseAction, parseDatabaseAction } from '../../../systems/database/actions.ts';
import type { DatabaseScenario } from '../../../systems/database/scenario.ts';
import type { LiveHistory, TimedAction } from './live-run.ts';
import type { LiveSetup } from './setup.ts';

const TOO_LONG = 'A link can hold at most five minutes of simulated time.';

const CONSOLE_SIZES = [3, 4, 5, 6, 7, 8];

export const SWARM_ID = 'swarm-cluster';
/** The IDs in the links that `npm run sim` and the console print. See replays.ts. */
export const REPLAY_IDS = [SWARM_ID, ...CONSOLE_SIZES.map((size) => `console-${size}`)];

/** A replay depends only on the servers. The page's own setups have also changed once. */
export function versionOf(id: string): number {
  return DATABASE_BEHAVIOR_VERSION + (REPLAY_IDS.includes(id) ? 0 : 1);
}

export interface LiveMoment {
  readonly history: LiveHistory;
  readonly atTicks: number;
}

/**
 * Returns the URL fragment. Actions after the moment are left out.
 * @throws if the run does not fit in a link
 */
export function liveLink({ history, atTicks }: LiveMoment): string {
  if (atTicks > LINK_TICKS_MAX) throw new Error(`${TOO_LONG} Start over to share a shorter run.`);
  const actions: DatabaseAction[] = [];
  let nowTicks = 0;
  for (const timed of history.actions.filter((one) => one.atTicks <= atTicks)) {
    if (timed.atTicks > nowTicks) actions.push({ do: 'run', ticks: timed.atTicks - nowTicks });
    actions.push(timed.action);
    nowTicks = timed.atTicks;
  }
  actions.push({ do: 'run', ticks: atTicks - nowTicks });
  const { setup: scenario, seed } = history;
  const shared = { version: versionOf(scenario), scenario, seed, actions };
  return encodeLink(scenario, { history: shared, cursor: 0 });
}

/** Decodes an untrusted fragment, or returns a message that explains why it is rejected. */
export function openLiveLink(fragment: string, setup: LiveSetup): LiveMoment | string {
  const opened = decode(fragment, setup.id, (given) => parseAction(given, setup));
  if (!opened.ok) return opened.refusal.message;
  const actions: TimedAction[] = [];
  let atTicks = 0;
  for (const action of opened.shared.history.actions) {
    if (action.do === 'run') atTicks += action.ticks;
    else actions.push({ atTicks, action });
  }
  if (atTicks > LINK_TICKS_MAX) return TOO_LONG;
  // A link that only names a swarm plan shows the end of its faults.
  if (opened.shared.history.actions.at(-1)?.do === 'stage')
    atTicks = Math.max(atTicks, setup.replay?.plan?.healTicks ?? 0);
  return { history: { setup: setup.id, seed: opened.shared.history.seed, actions }, atTicks };
}

/** Returns the seed of a replay, or 0 for an invalid link, which `openLiveLink` then rejects. */
export function seedOfLink(fragment: string): number {
  const opened = decode(fragment, SWARM_ID, (given) => given as DatabaseAction);
  return opened.ok ? opened.shared.history.seed : 0;
}

function decode(
  fragment: string,
  id: string,
  parse: DatabaseScenario['parse'],
): Opened<DatabaseAction> {
  return decodeLink(fragment, { version: versionOf(id), parse } as DatabaseScenario);
}

/** Only `run` may advance time, so that the length limit holds. */
export function parseAction(
  given: unknown,
  { opening, replay }: LiveSetup,
): DatabaseAction | undefined {
  const { do: verb, ticks } = given as { readonly do: string; readonly ticks?: number };
  if (verb === 'run')
    return Number.isSafeInteger(ticks) && Number(ticks) >= 0
      ? { do: 'run', ticks: Number(ticks) }
      : undefined;
  const action = parseDatabaseAction(given);
  // A swarm plan also has requests, such as watches and backups, that no figure offers.
  if (action === undefined) {
    const json = JSON.stringify(given);
    const planned = replay?.plan?.actions.find((one) => JSON.stringify(one.action) === json);
    return planned?.action as DatabaseAction | undefined;
  }
  const isOpening = opening.some(
    (one) => one.do === 'stage' && action.do === 'stage' && one.stage === action.stage,
  );
  const takesTime = isOpening || action.forTicks !== undefined || action.events !== undefined;
  return takesTime ? undefined : action;
}
