<script lang="ts">
// The latest events of two runs side by side, marked as equal or different.
import { msText } from '../../../kit/draw/nodes.ts';
import type { Line } from './twin-run.ts';
import { isSame, type TwinsState } from './twins.ts';

let { state: now }: { state: TwinsState } = $props();

const last = $derived(now.rows.at(-1));
const SIDES = [0, 1] as const;

const timeText = (ms: number) => new Date(ms).toISOString().slice(11, 23);
</script>

<div class="heads">
  {#each SIDES as side (side)}
    <p data-same={now.partedAt === undefined ? '' : undefined}>
      <b>Run {now.number + side}</b>
      {#if now.clocks}<span class="clock">at {timeText(now.clocks[side])}</span>{/if}
      <span class="hash">hash <code>{last?.lines[side]?.hash ?? '00000000'}</code></span>
    </p>
  {/each}
</div>
<ol>
  {#each now.rows as row, i (now.count - now.rows.length + i)}
    {@const [first, second] = row.lines}
    <li
      data-current={i === now.rows.length - 1 ? '' : undefined}
      data-same={isSame(row) ? '' : undefined}
    >
      {@render event(first)}
      <span class="sign">{isSame(row) ? '=' : '≠'}</span>
      {@render event(second)}
    </li>
  {/each}
</ol>

{#snippet event(line: Line | undefined)}
  <p>
    {#if line}<span class="ms">{msText(line.timeTicks)}</span> {line.text}{/if}
  </p>
{/snippet}

<style>
.heads,
li {
  display: grid;
  grid-template-columns: repeat(2, minmax(0, 1fr));
  gap: 0 var(--space-8);
}

li {
  grid-template-columns: minmax(0, 1fr) 1rem minmax(0, 1fr);
  gap: 0 var(--space-2);
}

.heads {
  margin-block-start: var(--space-3);
  border-block-end: 1px solid var(--line-strong);
}

.heads p {
  display: flex;
  flex-wrap: wrap;
  gap: 0 var(--space-3);
  align-items: baseline;
  margin: 0;
  padding-block-end: var(--space-1);
}

.clock,
.ms {
  font-family: var(--font-mono);
  font-size: var(--text-label);
  color: var(--ink-soft);
}

.hash {
  margin-inline-start: auto;
  font-size: var(--text-label);
  color: var(--ink-soft);
}

.hash code {
  font-size: 1rem;
  font-weight: 600;
  color: var(--c-corrupt);
}

[data-same] .hash code {
  color: var(--right);
}

ol {
  margin: 0;
  padding: 0;
  list-style: none;
}

li {
  align-items: center;
  height: 2.8rem;
  margin: 0;
  border-block-end: 1px solid var(--line);
  font-size: var(--text-ui);
  line-height: 1.3;
}

li[data-current] {
  background: var(--accent-wash);
}

li p {
  display: -webkit-box;
  margin: 0 0 0 var(--space-1);
  overflow: hidden;
  -webkit-box-orient: vertical;
  -webkit-line-clamp: 2;
  line-clamp: 2;
}

.sign {
  font-family: var(--font-mono);
  font-weight: 600;
  text-align: center;
  color: var(--c-corrupt);
}

[data-same] .sign {
  color: var(--right);
}

@container figure (width < 40rem) {
  .heads p {
    display: grid;
  }

  .hash {
    margin: 0;
  }

  .heads {
    gap: 0 var(--space-6);
  }

  li {
    height: 3.5rem;
    font-size: var(--text-label);
  }

  li:nth-last-child(n + 6) {
    display: none;
  }

  li p {
    -webkit-line-clamp: 3;
    line-clamp: 3;
  }
}
</style>
