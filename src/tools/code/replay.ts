// Replays a history in the sandbox while a recording (recording.ts) follows its events.

import { type History, run } from '../../kit/play/history.ts';
import type { AnyAction, AnyScenario } from '../../kit/play/scenario.ts';
import { letterOf } from '../../kit/text/nodes.ts';
import { guard } from './probes.ts';
import type { CallRequest, Replay } from './protocol.ts';
import { Recording } from './recording.ts';
import { watch } from './watch.ts';

export function replay(
  scenario: AnyScenario,
  history: History<AnyAction>,
  requests: readonly CallRequest[],
): Replay {
  const recording = new Recording(requests, scenario.nodeName ?? letterOf);
  const followed: AnyScenario = {
    ...scenario,
    create: ({ seed, trace, stamp }) =>
      scenario.create({
        seed,
        stamp(node, timeTicks) {
          recording.node = node;
          stamp(node, timeTicks);
        },
        trace(event) {
          if (!recording.isMuted) recording.cursor++;
          try {
            trace(event);
          } catch (powerCut) {
            recording.isMuted = true;
            throw powerCut;
          }
        },
      }),
    apply(world, action) {
      // The history arrived as JSON, so equal actions are distinct objects.
      recording.beginAction(history.actions.indexOf(action));
      return scenario.apply(world, action);
    },
  };
  guard.reset();
  watch.recording = recording;
  const { hash } = run(followed, history);
  watch.recording = undefined;
  return { hash, calls: recording.calls };
}
