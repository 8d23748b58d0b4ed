// Records a short run without faults, which shows how a program normally uses its variables and
// helper functions. A shrunk run is often too short for that.

import type { Program } from '../../../../tools/runner/harness.ts';
import { FIRST_CLIENT } from '../../sim/events.ts';
import type { ClusterOptions, Move } from '../../sim/moves.ts';
import { Scheduler } from '../../sim/scheduler.ts';
import { type Detail, Recorder, type Recording } from './recorder.ts';

/** Enough for an election, a put and a get, even with five servers that tick every 10 ms. */
const HEALTHY_MS_MAX = 2000;
const HEALTHY_EVENTS_MAX = 3000;
/** Enough for a heartbeat and its response. */
const HEARTBEAT_MS_MAX = 120;

/** Runs an election, a put and a get if there are clients, and a heartbeat. */
export function healthyRun(
  program: Program,
  given: ClusterOptions,
  hasCalls: boolean,
  detail: Detail,
): Recording[] {
  const options = { ...given, tiesTimers: false };
  const recorder = new Recorder(program, options);
  return healthyMoves(program, options, hasCalls).map((move) => recorder.apply(move, detail));
}

function healthyMoves(program: Program, options: ClusterOptions, hasCalls: boolean): Move[] {
  let events = 0;
  let goals = 0;
  const scheduler = new Scheduler(program, options, ({ type }) => {
    if (type === (hasCalls ? 'return' : 'leads')) goals++;
    if (++events >= HEALTHY_EVENTS_MAX || type === 'error') scheduler.movesLeft = 0;
  });
  scheduler.moves = [];
  scheduler.startAll();
  if (hasCalls) scheduler.clients.call(FIRST_CLIENT, { kind: 'put', key: 'x', value: 'v1' });
  if (scheduler.advance(HEALTHY_MS_MAX, () => goals > 0) && hasCalls) {
    scheduler.clients.call(FIRST_CLIENT, { kind: 'get', key: 'x' });
    scheduler.advance(HEALTHY_MS_MAX, () => goals > 1);
  }
  scheduler.advance(HEARTBEAT_MS_MAX);
  return scheduler.moves;
}
