// The suggested move at a player's position. It is worked out while the figure is paused, one
// simulated move at a time, so that it delays neither a press nor the playback.

import { nextFrame } from '../../kit/play/idle.ts';
import type { Challenge } from './challenges.ts';
import type { Move } from './moves.ts';
import { prepareBank } from './opening.ts';
import type { ChallengePlayer } from './player.svelte.ts';
import { suggestedMoves } from './routine.ts';

export class Suggestion {
  readonly #player: ChallengePlayer;
  /** The suggestion after each list of moves that has been examined, by its JSON. */
  #known: Readonly<Record<string, Move | undefined>> = $state.raw({});

  /** Must be called while a component initializes. */
  constructor(challenge: Challenge, player: ChallengePlayer) {
    this.#player = player;
    this.#learn([], challenge.solution.moves.slice(0, 1));
    $effect(() => {
      if (player.playing || player.win || player.givenWin) return;
      const { moves } = player.state;
      if (JSON.stringify(moves) in this.#known) return;
      const search = suggestedMoves(challenge, moves);
      let isCurrent = true;
      const advance = (): void => {
        if (!isCurrent) return;
        const { done, value } = search.next();
        if (done) this.#learn(moves, value);
        else setTimeout(advance);
      };
      void nextFrame().then(prepareBank).then(advance); // the move appears first
      return () => (isCurrent = false);
    });
  }

  get move(): Move | undefined {
    return this.#known[JSON.stringify(this.#player.state.moves)];
  }

  #learn(made: readonly Move[], suggested: readonly Move[]): void {
    const known = { ...this.#known, [JSON.stringify(made)]: suggested[0] };
    for (const [index, move] of suggested.entries())
      known[JSON.stringify([...made, ...suggested.slice(0, index)])] = move;
    this.#known = known;
  }
}
