<script lang="ts">
// The Modes tab of the log figure: the records that each recovery mode uses, and its result.

import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { listText } from '../../../kit/text/format.ts';
import Card from '../../../systems/store/draw/map/Card.svelte';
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
      <div class="ui-cells log-tape">
        {#each rowsOf(log) as row, index (row.offset)}
          {const fate = $derived(fateOf(recovery, log, row))}
          {const record = $derived(fate && FATE_CONCEPTS[fate])}
          {const [key, value = null] = $derived(log.records[index - 1]?.operation ?? [])}
          <div class="record">
            {#if key === undefined}<b
                class="shape"
                data-concept={fate === 'kept' ? undefined : record}
              >
                {row.key}
              </b>
            {:else}<Card entry={{ key, value, record }} isRow />{/if}
            <span>
              {#if key !== undefined}<b>{index}.</b>{/if}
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
.log-tape {
  --card-height: 1.25rem;
  --card-text: var(--text-min);
  padding: 2px 2px 0;
  font-size: var(--text-min);
  line-height: 1.1rem;
  text-align: center;
}

.record {
  display: grid;
  flex: 1;
  grid-template-rows: var(--card-height) 1lh;
  min-width: max-content;
}

.record > :global(.entry.entry) {
  width: auto;
}

@container figure (width < 40rem) {
  .record :global(.entry > span),
  .record > span > b {
    display: none;
  }
}
</style>
