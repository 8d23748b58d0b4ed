<script lang="ts">
// The scan figure: a table with a column per sorted run and a row per key. The cursors move down
// their columns, and the one with the smallest entry advances next.

import { Player } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import Card from '../../../systems/store/draw/map/Card.svelte';
import { runOf, VERSIONS, verdictOn } from './scan-projection.ts';
import { mergeScan } from './scan-scenario.ts';
import { MERGE_KEYS, NEWEST, RUNS, type Version } from './scan-world.ts';

const player = new Player(mergeScan);
const now = $derived(player.state);

function scanAt(snapshot: number): void {
  player.actInstead([{ do: 'scan', snapshot, backward: false }]);
  player.seek(player.length);
}
</script>

{#snippet entry(version: Version)}
  {const { sequence } = $derived(version)}
  {const verdict = $derived(verdictOn(version, now.snapshot))}
  {const hasCursor = $derived(now.cursors.some((at) => at?.sequence === sequence))}
  {const isPassed = $derived(now.passed.includes(sequence))}
  <Card
    entry={version}
    isHidden={isPassed && verdict !== 'shown'}
    class={{ newer: verdict === 'too new' }}
    part={now.current?.sequence === sequence ? 'cursor current' : hasCursor ? 'cursor' : ''}
  />
  <span class="sr-only">{isPassed ? verdict : ''} {hasCursor ? 'at a cursor' : ''}</span>
{/snippet}

<Figure {player} question="How does a scan merge five sorted runs?">
  {#snippet stage()}
    <table class="ui-table" aria-label="Versions of each key by run, newest run first">
      <thead>
        <tr>
          <th scope="col">key</th>
          {#each RUNS as { name } (name)}<th scope="col">{name}</th>{/each}
          <th scope="col">result</th>
        </tr>
      </thead>
      <tbody>
        {#each MERGE_KEYS as key (key)}
          <!-- The button's click bubbles to its row, whose entries all have the same key. -->
          <tr onclick={() => player.act({ do: 'seek', key })}>
            <th scope="row">
              <button class="ui-pressable" type="button" aria-label="Seek {key}">{key}</button>
            </th>
            {#each RUNS as { name, ranges }, run (name)}
              {const range = $derived(ranges.find(({ start, end }) => start <= key && key < end))}
              {const versions = $derived(
                VERSIONS.filter((one) => one.key === key && runOf(one) === run),
              )}
              {#if !range}
                <td>
                  {#each versions as version (version.sequence)}{@render entry(version)}{/each}
                </td>
              {:else if range.start === key}
                <td
                  class={['entry-card tombstone', { newer: range.sequence > now.snapshot }]}
                  rowspan="2"
                >
                  <b>range<br />delete</b><br />#{range.sequence}
                </td>
              {/if}
            {/each}
            <td class="result">
              {#if key in now.shown}<span data-part="result">{now.shown[key]}</span>{/if}
            </td>
          </tr>
        {/each}
      </tbody>
      <tfoot>
        <tr>
          <th scope="row">move</th>
          {#each RUNS as { name }, run (name)}
            <td>
              <span data-part={now.moves[run]} data-bare>{now.current && now.moves[run]}</span>
            </td>
          {/each}
        </tr>
      </tfoot>
    </table>
  {/snippet}
  {#snippet controls()}
    <label class="ui-field">
      As of <b class="ui-mono">#{String(now.snapshot).padStart(2, '0')}</b>
      <input
        type="range"
        max={NEWEST}
        value={now.snapshot}
        onkeydown={(event) => event.stopPropagation()}
        oninput={({ currentTarget }) => scanAt(currentTarget.valueAsNumber)}
      />
    </label>
  {/snippet}
</Figure>

<style>
th,
td {
  height: 1.5rem;
  padding: 0;
  line-height: 1.1;
  text-align: center;
  white-space: nowrap;
}

tbody {
  cursor: pointer;
}

tbody th {
  height: 2.1rem;
}

tfoot th {
  font-weight: 400;
  color: var(--ink-soft);
}

.result span {
  padding-inline: var(--space-1);
}

tfoot td,
.result {
  font-weight: 700;
  color: var(--c-current);
}

.result {
  border-inline-start: 2px solid var(--line-strong);
  font-size: 1rem;
}

tbody :global {
  .entry {
    display: inline-flex;
    gap: 0 0.3em;
    width: auto;
    height: auto;
    padding: 2px 4px;
  }

  /* The row's heading names the key, so the card has room for its sequence number. */
  .entry > b {
    display: none;
  }

  .entry::after {
    content: '#' attr(data-sequence);
  }

  .hidden,
  .newer {
    background: none;
    color: var(--ink-soft);
  }

  .newer {
    border: 2px dotted var(--line-strong);
  }

  [data-part~='cursor'] {
    box-shadow: 0 0 0 2px var(--c-current);
  }

  [data-part~='current'] {
    background: var(--c-current);
    color: var(--on-solid);
  }

  @container figure (width < 40rem) {
    .entry {
      flex-direction: column;
      padding-block: 0;
    }
  }
}
</style>
