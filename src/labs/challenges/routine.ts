// Decides which move a challenge suggests. It suggests the first move, and then nothing until the
// reader has done the damage. From there, it suggests the routine moves that reveal the damage.
//
// A rehearsal makes those moves first, so every suggestion after the first one leads to a win.

import type { Challenge } from './challenges.ts';
import { CHECK, isFault, type Move, NODES, REPAIR, WAIT } from './moves.ts';
import { Rehearsal } from './rehearsal.ts';
import { winOf } from './scenario.ts';
import { type BankState, isDown, needsRepair } from './state.ts';

/** Enough for a stalled payment to be repaired, run twice and be checked. */
const ROUTINE_MOVES_MAX = 10;

/**
 * Returns the moves to suggest after `moves`, in order. It yields after each simulated move, so that
 * the caller can keep the page responsive.
 */
export function* suggestedMoves(
  challenge: Challenge,
  moves: readonly Move[],
): Generator<void, readonly Move[]> {
  if (moves.length === 0) return challenge.solution.moves.slice(0, 1);
  // Without a fault, only two payments can interfere with each other.
  if (!moves.some(isFault) && moves.filter((move) => move.do === 'pay').length < 2) return [];
  const rehearsal = new Rehearsal(challenge.safeguard);
  for (const move of moves) {
    yield;
    rehearsal.run(move);
  }
  const routine: Move[] = [];
  while (!winOf(challenge, rehearsal.state)) {
    const isOver = routine.includes(CHECK) && !rehearsal.isBusy;
    if (isOver || routine.length === ROUTINE_MOVES_MAX) return [];
    const move = routineMove(rehearsal.state);
    yield;
    rehearsal.run(move);
    routine.push(move);
  }
  return routine;
}

/** Returns the move that brings a check of the balances closer, and injects no fault. */
function routineMove(state: BankState): Move {
  const isBusy = state.requests.some(({ outcome }) => outcome === 'pending');
  const isStuck = isBusy && state.isStalled && needsRepair(state);
  if (isStuck || NODES.storage.some((node) => isDown(state, node))) return REPAIR;
  return isBusy ? WAIT : CHECK;
}
