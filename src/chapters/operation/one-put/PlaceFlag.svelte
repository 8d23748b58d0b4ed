<script lang="ts">
// Exercise: choose when to acknowledge the write. The simulation acknowledges it there and then
// injects a worst-case failure.
import type { Snippet } from 'svelte';
import HistoryExercise from '../../../kit/exercise/HistoryExercise.svelte';
import { scriptOf } from '../../../kit/play/history.ts';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import { isAnsweredInTime, PLACES } from './flag.ts';
import type { PieceId } from './pieces.ts';
import { FIRST_KEY, type PutScenario, timeText, whenToAnswer } from './scenario.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();

const answerAt = (piece: PieceId) => [{ do: 'answer', key: FIRST_KEY, piece }] as const;

function place(player: PlayerOf<PutScenario>, { piece, label: name }: (typeof PLACES)[number]) {
  player.replace({ ...scriptOf(whenToAnswer), actions: answerAt(piece) }, name);
  player.seek(0);
  player.play();
}
</script>

<HistoryExercise
  id="one-put/place-flag"
  {label}
  title="Choose when to acknowledge a write"
  scenario={whenToAnswer}
  check={isAnsweredInTime}
  hints={[
    'The leader’s disk is lost. Which other server has the write at that point?',
    'A coordinator that has appended the entry but not synced it loses the entry when the power fails.',
  ]}
  solution={{
    actions: answerAt('majority'),
    message:
      'Two of the three coordinators have the write on disk, and every majority includes at least one of them.',
  }}
  {children}
>
  {#snippet arena(player)}
    <Figure
      scenario={whenToAnswer}
      {player}
      question="When is it safe to acknowledge the write?"
      stageLabel="Flag"
      stageHeight="21rem"
      actions="none"
      source={false}
    >
      {#snippet stage(player)}
        <div role="group" aria-label="Actions">
          <ol>
            {#each PLACES as one (one.piece)}
              {@const at = player.state.began[one.piece]}
              <li data-flag={player.state.flag === one.piece ? '' : undefined}>
                <span>{one.label}</span>
                <small>{at === undefined ? '' : timeText(at)}</small>
                <button
                  class="action"
                  type="button"
                  aria-label="Ack when {one.label}"
                  onclick={() => place(player, one)}
                >
                  Ack
                </button>
              </li>
            {/each}
          </ol>
        </div>
      {/snippet}
    </Figure>
  {/snippet}
</HistoryExercise>

<style>
ol {
  margin: 0;
  padding: 0;
  list-style: none;
}

li {
  display: grid;
  grid-template-columns: 1fr auto auto;
  gap: var(--space-3);
  align-items: center;
  margin: 0;
  padding-block: var(--space-1);
  border-bottom: 1px solid var(--line);
}

li[data-flag] {
  background: var(--accent-wash);
  font-weight: 600;
}

small {
  font-family: var(--font-mono);
  font-size: var(--text-label);
  font-weight: 400;
  color: var(--ink-soft);
}
</style>
