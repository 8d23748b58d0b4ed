// Turns a failing run into the failure that the reader sees.

import type { Failure, Program } from '../../../runner/harness.ts';
import { Cluster } from '../sim/cluster.ts';
import type { ClusterEvent } from '../sim/events.ts';
import type { Run } from '../sim/moves.ts';
import type { Replay, Violation } from './replay.ts';

export function failureOf(
  program: Program,
  run: Run,
  violation: Violation,
  _stillFails?: (run: Run) => Violation | undefined,
): Failure & { readonly replay: Replay } {
  const events: ClusterEvent[] = [];
  const cluster = new Cluster(program, run.options, (event) => events.push(event));
  cluster.recordsLines = true;
  for (const move of run.moves) cluster.apply(move);
  const { property } = violation;
  const last = violation.evidence.at(-1);
  const say =
    violation.say ?? (last?.type === 'error' ? last.text : `The run violates ${property}.`);
  const replay = { servers: run.options.servers, events, property, say, evidence: [], notes: [] };
  return { say, replay, ...(last?.line !== undefined && { line: last.line }) };
}
