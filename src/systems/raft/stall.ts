// Detects a cluster that makes no progress although nothing prevents it.
//
// Raft guarantees progress only while messages and disks are fast enough, and no finite run proves
// that progress is impossible. A stall is therefore reported only after many election timeouts in
// which a majority was up and no link was cut, and its sentences state only what was observed.

import { majority, type WorldEvent } from '../../kit/engine.ts';
import type { Run } from '../../kit/play/history.ts';
import type { Failure, Finding } from '../../kit/play/trial.ts';
import { letterOf } from '../../kit/text/nodes.ts';
import { ms, msText } from '../../kit/text/time.ts';
import type { RaftAction } from './actions.ts';
import { leadersOf, type RaftState } from './projection/state.ts';
import type { RaftScenario } from './scenario.ts';
import { partsOf } from './situation.ts';

/** At least ten election timeouts. */
export const LEADERLESS_TICKS_MAX = ms(3000);
/** The time for which a client retries a call. */
export const CALL_TICKS_MAX = ms(1500);
/** After other actions, such as a change of latency, a correct cluster may stall too. */
const UNDERSTOOD = /^(?:run|put|get|crash|restart|isolate|partition|heal|tell|disk)$/;
/** A write needs one sync, but an election needs two within its timeout. */
const SYNC_TICKS_MAX = ms(60);

/** A period in which the cluster should make progress. */
interface Wait {
  /** Changes when the period ends. */
  readonly key: string;
  readonly ticksMax: number;
  /** The reason that progress is possible. */
  readonly condition: string;
  readonly focus: readonly string[];
  describe(duration: string): string;
  readonly consequence: string;
}

export function stallOf(
  scenario: RaftScenario,
  { history, entries }: Run<RaftAction, WorldEvent>,
): Failure | undefined {
  if (!history.actions.every(isUnderstood)) return undefined;
  let state = scenario.initial;
  let current: { key: string | undefined; fromTicks: number; broken?: Finding } | undefined;
  for (const entry of entries) {
    const before = state;
    state = scenario.project(state, entry);
    const hasGivenUp = entry.event.type === 'client.return' && entry.event.outcome === 'unknown';
    const wait = waitOf(hasGivenUp ? before : state);
    if (!current || current.key !== wait?.key || entry.event.type === 'node.clock')
      current = { key: wait?.key, fromTicks: entry.timeTicks };
    if (!wait) continue;
    const { ticksMax, focus } = wait;
    const ticks = entry.timeTicks - current.fromTicks;
    const cursor = entry.index + 1;
    if (ticks < ticksMax / 2) continue;
    const sentence = `${wait.describe(msText(ticks))}, although ${wait.condition}.`;
    current.broken ??= { cursor, focus, sentence };
    if (ticks < ticksMax) continue;
    const harm = { cursor, focus, sentence: `After ${msText(ticks)}, ${wait.consequence}.` };
    const lengths = new Set(state.nodes.map(({ log }) => log.entries.length));
    const needsLogs = leadersOf(state).length === 0 && lengths.size > 1;
    return { broken: current.broken, harm, tab: needsLogs ? 'logs' : 'stage' };
  }
  return undefined;
}

/** A clock that jumps forward only makes a timer expire, after which the wait starts again. */
function isUnderstood(action: RaftAction): boolean {
  if (action.do === 'clock') return !action.ratePpm && (action.jumpTicks ?? 0) > 0;
  return UNDERSTOOD.test(action.do);
}

function waitOf(state: RaftState): Wait | undefined {
  const { nodes, network, operations, terms } = state;
  const up = nodes.filter(({ machine }) => machine === 'up');
  if (up.length < majority(nodes.length) || network.severed.length > 0) return undefined;
  if (up.some((node) => node.diskStuck || node.diskSlowTicks > SYNC_TICKS_MAX)) return undefined;
  const connected = `${up.length} of the ${nodes.length} servers are up and connected`;
  const [leader] = leadersOf(state);
  if (!leader) {
    if (up.some(({ diskSlowTicks }) => diskSlowTicks > 0)) return undefined;
    return {
      key: up.map(({ id }) => id).join(),
      ticksMax: LEADERLESS_TICKS_MAX,
      condition: connected,
      focus: partsOf(up.map(({ id }) => id)),
      describe: (duration) => `There has been no leader for ${duration}`,
      consequence: `the servers have reached term ${terms.at(-1)?.term ?? 0} and still have no leader, so the cluster can’t accept a write`,
    };
  }
  const latest = operations.at(-1);
  if (latest?.outcome !== 'open') return undefined;
  const { call, key, value, request, client } = latest;
  const text = call === 'put' ? `its write ${key} = ${value}` : `its read of ${key}`;
  return {
    key: `${request} in term ${leader.term}`,
    ticksMax: CALL_TICKS_MAX,
    condition: `${letterOf(leader.id)} leads and ${connected}`,
    focus: partsOf([client]),
    describe: (duration) => `The client has waited ${duration} for ${text}`,
    consequence: `the client gives up on ${text}, although a majority was available throughout`,
  };
}
