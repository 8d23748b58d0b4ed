<script lang="ts">
// The latest events of two runs side by side, marked as equal or different.
import { msText } from '../../../kit/draw/nodes.ts';
import type { Line } from './twin-run.ts';
import { isSame, RUN_NAMES, type TwinsState } from './twins-scenario.ts';

let { state: now }: { state: TwinsState } = $props();

const timeText = (ms: number) => new Date(ms).toISOString().slice(11, 23);
</script>

{#snippet heading(side: 0 | 1)}
  <th scope="col">
    <b>{RUN_NAMES[side]}</b>
    {#if now.clocks}at {timeText(now.clocks[side])}{/if}
    <p class="ui-mono {now.partedAt === undefined ? 'ui-good' : 'ui-bad'}" data-part="hash">
      hash {now.rows.at(-1)?.lines[side]?.hash ?? '00000000'}
    </p>
  </th>
{/snippet}

{#snippet event(line: Line | undefined)}
  <td>
    <p>
      {#if line}<span class="ui-mono ui-note">{msText(line.timeTicks)}</span> {line.text}{/if}
    </p>
  </td>
{/snippet}

<table class="ui-table">
  <thead>
    <tr>{@render heading(0)}<td class="sign"></td>{@render heading(1)}</tr>
  </thead>
  <tbody>
    {#each now.rows as row, i (now.count - now.rows.length + i)}
      <tr>
        {@render event(row.lines[0])}
        <td class="sign {isSame(row) ? 'ui-good' : 'ui-bad'}">{isSame(row) ? '=' : '≠'}</td>
        {@render event(row.lines[1])}
      </tr>
    {/each}
  </tbody>
</table>

<style>
table {
  table-layout: fixed;
}

.sign {
  width: 1rem;
  padding: 0;
  font-weight: 700;
}

/* Every row has the same height, so the table does not move as the events change. */
td p {
  height: calc(var(--lines, 2) * 1lh);
  overflow: hidden;
}

tbody tr:last-child {
  background: var(--accent-wash);
}

@container figure (width < 40rem) {
  tbody {
    --lines: 3;
  }

  tr:nth-last-child(n + 6) {
    display: none;
  }
}
</style>
