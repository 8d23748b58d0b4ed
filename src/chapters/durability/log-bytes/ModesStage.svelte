<script lang="ts">
// The Modes tab of the log figure: the records that each recovery mode uses, and its result.
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { listText } from '../../../kit/ui/format.ts';
import {
  FATE_CONCEPTS,
  FATE_LABELS,
  fateOf,
  keptText,
  keptWrites,
  rowsOf,
  wrongKeys,
} from './outcome.ts';
import type { RecoveryState } from './projection.ts';
import type { logBytes } from './scenario.ts';
import { DEFAULT_MODE } from './world.ts';

let { player }: { player: PlayerOf<typeof logBytes> } = $props();

/** The modes run one after another, so the comparison shows the end of the current action. */
const { log, recoveries } = $derived(
  player.stateAt(player.run.spans.findLast(({ first }) => first < player.cursor)?.end ?? 0),
);

function resultOf(recovery: RecoveryState): [text: string, isGood?: boolean] {
  if (recovery.phase !== 'opened') return [recovery.error ? 'refuses to open' : ''];
  const kept = keptWrites(recovery, log);
  const { length } = log.records;
  if (kept === length) return [`opens with ${keptText(kept, length)}`, true];
  if (log.records.slice(0, kept).every(({ offset }) => recovery.replayed.includes(offset)))
    return [`opens with ${kept} of ${length} writes`];
  const wrong = listText(wrongKeys(recovery, log));
  return [wrong ? `opens with a gap: ${wrong}` : 'opens with a gap'];
}
</script>

<ul class="ui-stack" style:--gap="var(--space-3)">
  {#each recoveries.toReversed() as recovery (recovery.mode)}
    {const { mode } = $derived(recovery)}
    {const [result, isGood] = $derived(resultOf(recovery))}
    <li data-part={mode === DEFAULT_MODE ? 'outcome' : mode} data-bare>
      <p class="ui-spread">
        <span class="ui-mono"><b>{mode}</b>{mode === DEFAULT_MODE ? ' (default)' : ''}</span>
        <b class={isGood ? 'ui-good' : 'ui-bad'}>{result}</b>
      </p>
      <div class="ui-cells">
        {#each rowsOf(log) as row, index (row.offset)}
          {const fate = $derived(fateOf(recovery, log, row))}
          <div class="shape ui-cell" data-concept={fate && FATE_CONCEPTS[fate]}>
            <b>
              {#if row.key.startsWith('record')}{index}<span class="write">
                  . {row.label}
                </span>{:else}{row.key}{/if}
            </b>
            <span>
              {fate === 'bad' && recovery.phase === 'opened'
                ? 'discarded'
                : fate && FATE_LABELS[fate]}
            </span>
          </div>
        {/each}
      </div>
    </li>
  {/each}
</ul>

<style>
.ui-cell {
  flex: 1;
  min-width: max-content;
  height: 2.5rem;
  padding-inline-start: 0;
  font-family: var(--font-ui);
}

@container figure (width < 40rem) {
  .write {
    display: none;
  }
}
</style>
