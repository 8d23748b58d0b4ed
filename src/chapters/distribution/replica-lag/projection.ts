// The state that the figures draw, projected from the events of a trial.

import type { Recorded } from '../../../kit/engine.ts';
import {
  type NetworkView,
  projectNetwork,
  QUIET_NETWORK,
} from '../../../systems/raft/projection/network.ts';
import { A, type Call, OLD, SERVERS, type Trial, type TrialEvent } from './trial.ts';

export interface TrialView {
  readonly trial: Trial;
  readonly network: NetworkView;
  /** The values in each server's log, by node ID. */
  readonly logs: Readonly<Record<number, readonly string[]>>;
  /** Each client's latest call, by node ID. */
  readonly calls: Readonly<Record<number, Call>>;
  readonly leader: number;
  readonly down?: number;
}

export function startOf(trial: Trial): TrialView {
  const logs = Object.fromEntries(SERVERS.map((id) => [id, [OLD]]));
  return { trial, network: QUIET_NETWORK, logs, calls: {}, leader: A };
}

export function projectTrial(view: TrialView, entry: Recorded<TrialEvent>): TrialView {
  const { event, node, timeTicks, index } = entry;
  switch (event.type) {
    case 'trial.begin':
      return startOf(event.trial);
    case 'trial.append': {
      const log = [...(view.logs[event.server] ?? []), event.value];
      return { ...view, logs: { ...view.logs, [event.server]: log } };
    }
    case 'trial.request':
    case 'trial.response':
      return { ...view, calls: { ...view.calls, [event.client]: event } };
    case 'trial.promote':
      return { ...view, leader: event.server };
    case 'node.crash':
      return { ...view, down: node };
    default:
      return { ...view, network: projectNetwork(view.network, event, timeTicks, index) };
  }
}
