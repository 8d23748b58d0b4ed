// Checks for the false-suspicion exercises, in which no server may be crashed.

import { TICKS_PER_MS } from '../../../kit/engine.ts';
import type { Verdict } from '../../../kit/exercise/check.ts';
import type { HistoryResult } from '../../../kit/exercise/history.ts';
import { correct, incorrect } from '../../../kit/exercise/verdicts.ts';
import { letterOf, msText } from '../../../kit/text/nodes.ts';
import type { MessagesAction } from './actions.ts';
import { PERIOD_TICKS, TIMEOUT_TICKS } from './detector.ts';
import type { MessagesState } from './projection.ts';
import { falseSuspicion, PAUSE } from './scenario.ts';
import type { MessagesEvent } from './world.ts';

type Attempt = HistoryResult<MessagesAction, MessagesState, MessagesEvent>;

/** Passes if a server that never crashed was suspected, with the timeout unchanged. */
export function suspectsLiveServer({ entries, state }: Attempt): Verdict {
  const crash = entries.find(({ event }) => event.type === 'node.crash');
  if (crash)
    return incorrect(
      `${letterOf(crash.node)} crashed, so its peers are right to suspect it. Do it without a crash.`,
    );
  if (state.timeoutTicks !== TIMEOUT_TICKS)
    return incorrect(`The timeout must stay at ${msText(TIMEOUT_TICKS)}.`);
  const found = state.suspicions.find(({ isFalse }) => isFalse);
  if (!found) return incorrect(`${closest(state)} No server was suspected.`);
  const { by, of, silentTicks } = found;
  return correct(
    `${letterOf(by)} suspected ${letterOf(of)} after ${msText(silentTicks)} without a heartbeat, although ${letterOf(of)} never crashed.`,
  );
}

/** Reports the reader's progress as the longest current wait for a heartbeat. */
function closest({ opinions, cluster }: MessagesState): string {
  const silences = opinions.map(({ heardTicks }) => cluster.nowTicks - (heardTicks ?? 0));
  return `At the end of this run, no server has been silent for over ${msText(Math.max(...silences))}, and the timeout is ${msText(TIMEOUT_TICKS)}.`;
}

/**
 * Passes if only messages were affected, and one server suspects a live peer that another trusts.
 */
export function disagree(attempt: Attempt): Verdict {
  const touched = attempt.history.actions.find(
    (action) => 'node' in action || action.do === 'timeout',
  );
  if (touched) return incorrect('This time, leave the servers alone: only drop or delay messages.');
  const found = attempt.state.suspicions.find((one) => isAlone(one, attempt.state));
  if (!found) {
    const none = attempt.state.suspicions.length === 0;
    return incorrect(
      none
        ? `No server is suspected.${lost(attempt.state)}`
        : 'Both peers suspect the same server, so they agree.',
    );
  }
  const third = 6 - found.by - found.of;
  return correct(
    `${letterOf(found.by)} suspects ${letterOf(found.of)}, but ${letterOf(third)} doesn’t. Each view is consistent with the heartbeats that the server received.`,
  );
}

/** Names the dropped heartbeats, which may have left the diagram. */
function lost({ cluster }: MessagesState): string {
  const gone = cluster.network.messages.filter(({ fate }) => fate === 'dropped');
  if (gone.length === 0) return '';
  const names = gone.map(({ from, to }) => `${letterOf(from)} to ${letterOf(to)}`);
  return ` Dropped so far: ${names.join(', ')}. Two consecutive heartbeats must be lost on the same link.`;
}

/** Reports whether the third server trusted the suspect then and for one more heartbeat period. */
function isAlone(
  { by, of, fromTicks }: MessagesState['suspicions'][number],
  { suspicions }: MessagesState,
): boolean {
  return !suspicions.some(
    (other) =>
      other.of === of &&
      other.by !== by &&
      other.fromTicks < fromTicks + PERIOD_TICKS &&
      (other.toTicks ?? Number.POSITIVE_INFINITY) > fromTicks,
  );
}

/** A pause that is longer than the timeout. */
export const SOLUTION: readonly MessagesAction[] = [...falseSuspicion.script, PAUSE];

const C_BEATS_IN_TICKS = 49 * TICKS_PER_MS;

/** The IDs of two heartbeats from C to A. The first is sent 49 ms after the script ends. */
export const DROPPED = [41, 47] as const;

export const SOLUTION_DISAGREE: readonly MessagesAction[] = [
  ...falseSuspicion.script,
  { do: 'run', ticks: C_BEATS_IN_TICKS },
  ...DROPPED.map((message): MessagesAction => ({ do: 'drop', message, forTicks: PERIOD_TICKS })),
  { do: 'run', ticks: 2 * PERIOD_TICKS },
];
