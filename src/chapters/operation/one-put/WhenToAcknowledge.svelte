<script lang="ts">
// Exercise: choose when to acknowledge the write. The simulation acknowledges it there and then
// injects a worst-case failure.
import type { Snippet } from 'svelte';
import FigureExercise from '../../../kit/exercise/FigureExercise.svelte';
import { msText } from '../../../kit/text/time.ts';
import { isAnsweredInTime, PLACES } from './ack-check.ts';
import type { Phase } from './events.ts';
import { FIRST_KEY, whenToAnswer } from './scenario.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();

const answerAt = (phase: Phase) => [{ do: 'answer', key: FIRST_KEY, piece: phase }] as const;
</script>

<FigureExercise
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
  question="When is it safe to acknowledge the write?"
  stageHeight="18rem"
  {children}
>
  {#snippet stage(player)}
    <div role="group" aria-label="Actions">
      <table class="ui-table">
        <tbody>
          {#each PLACES as { phase, label: place } (phase)}
            {const at = $derived(player.state.began[phase])}
            <tr data-part="place-{phase}">
              <td>{place}</td>
              <td class="number" style:width="4.5rem">{at === undefined ? '' : msText(at)}</td>
              <td style:width="0">
                <button
                  class="action"
                  type="button"
                  aria-label="Ack when {place}"
                  onclick={() => player.actInstead(answerAt(phase))}
                >
                  Ack
                </button>
              </td>
            </tr>
          {/each}
        </tbody>
      </table>
    </div>
  {/snippet}
</FigureExercise>
