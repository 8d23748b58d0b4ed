<script lang="ts">
// Draws a client history above the single copy that would have to explain it. If the checker finds
// an order, each operation drops a line to the instant at which it takes effect on that copy.

import { barText } from '../../../kit/draw/client-history.ts';
import { cssPercent } from '../../../kit/ui/format.ts';
import type { EditableCall } from './calls.ts';
import { copyOf, pictureOf } from './single-copy.ts';
import VerdictStamp from './VerdictStamp.svelte';
import type { EditorState } from './world.ts';

interface Props {
  state: EditorState;
  /** The time axis extends at least this far. */
  lengthMs?: number;
  selected?: EditableCall | undefined;
}
let { state: now, lengthMs = 13, selected }: Props = $props();

/** The distance between the lines of the time scale. */
const RULE_TICKS = 2000;

const { lanes, bars } = $derived(pictureOf(now));
const endTicks = $derived(
  1000 * (Math.max(lengthMs, ...now.calls.map(({ toMs }) => toMs ?? 15)) + 1),
);
const { points, values } = $derived(copyOf(bars, now.operations, endTicks));
const percent = (ticks: number) => cssPercent(ticks, endTicks);
</script>

<VerdictStamp verdict={now.verdict} />
<div class="sheet" data-part="history" style:--lanes={lanes.length}>
  {#each lanes as name, lane (name)}<p class="name" style:--lane={lane}>
      client <b>{name}</b>
    </p>{/each}
  <p class="name" style:--lane={lanes.length}><b>single copy</b></p>
  <div class="time">
    {#each { length: Math.ceil(endTicks / RULE_TICKS) }, at}
      <span class="rule ui-small ui-label" style:left={percent(at * RULE_TICKS)}>
        {(at * RULE_TICKS) / 1000}{at === 0 ? ' ms' : ''}
      </span>
    {/each}
    {#each points as { id, lane, ticks } (id)}
      <span class="point" style:--lane={lane} style:left={percent(ticks)}></span>
    {/each}
    {#each bars as bar (bar.id)}
      <p
        class={[
          'bar',
          {
            blamed: bar.mark === 'stuck',
            selected:
              lanes[bar.lane] === selected?.client &&
              bar.fromTicks === (selected?.fromMs ?? 0) * 1000,
            open: bar.toTicks === undefined,
          },
        ]}
        data-part="operation-{bar.id}"
        style:--lane={bar.lane}
        style:left={percent(bar.fromTicks)}
        style:width={percent((bar.toTicks ?? endTicks) - bar.fromTicks)}
      >
        <span class="label ui-label" aria-hidden="true">
          {bar.label.replace(' -> ', ' → ')}{bar.toTicks === undefined ? ', no response' : ''}
        </span>
        <span class="sr-only">Client {lanes[bar.lane]}, {barText(bar)}</span>
      </p>
    {/each}
    <div class={['copy', { blamed: now.verdict?.verdict === 'not linearizable' }]} data-part="copy">
      {#each values as { value, fromTicks, toTicks }, at (at)}
        <b
          class="value ui-extent"
          style:left={percent(fromTicks)}
          style:width={percent(toTicks - fromTicks)}
        >
          {value}
        </b>
      {:else}
        {now.verdict ? 'No order explains these results' : 'When did x change?'}
      {/each}
    </div>
  </div>
</div>

<style>
.sheet {
  --row: calc(9.75rem / max(var(--lanes), 1));
  --bar: 1.5rem;

  position: relative;
  height: 12.5rem;
  margin-block-end: 1.25rem;
  font-size: var(--text-label);
}

.name {
  position: absolute;
  inset-block-start: calc(var(--lane) * var(--row) + 1.6rem);
  width: 3.2rem;
  line-height: 1.15;
}

.time {
  position: absolute;
  inset: 0 0 0 3.2rem;
}

.bar {
  position: absolute;
  inset-block-start: calc(var(--lane) * var(--row) + 1.4rem);
  height: var(--bar);
  background: color-mix(in srgb, var(--s-committed) 20%, transparent);
  border: 2px solid var(--s-committed);
  border-radius: 4px;
}

.open {
  border-style: dashed;
  border-inline-end: 0;
}

.selected {
  box-shadow: 0 0 0 3px var(--ink);
}

.label {
  inset: auto auto calc(100% + 6px) 50%;
  translate: -50%;
  background: var(--surface);
  font-weight: 600;
  line-height: 1.2;
}

.point {
  position: absolute;
  inset-block: calc(var(--lane) * var(--row) + 1.4rem + var(--bar) / 2) 2.5rem;
  border-inline-start: 1.5px dotted var(--ink);
}

.point::before {
  position: absolute;
  inset: -5px auto auto -6px;
  border: 5px solid var(--ink);
  border-radius: 50%;
  content: '';
}

.copy {
  position: absolute;
  inset: auto 0 0;
  display: grid;
  place-items: center;
  height: 2.5rem;
  background: var(--surface);
  border: 1.5px dashed var(--line-strong);
}

.value {
  display: grid;
  place-items: center;
  overflow: hidden;
  background: var(--s-committed);
  border-inline-start: 2px solid var(--surface);
  color: var(--on-solid);
  white-space: nowrap;
}

.blamed {
  background: var(--c-corrupt-wash);
  border: 2.5px solid var(--c-corrupt);
}

.rule {
  inset-block: 0 -1.25rem;
  align-content: end;
  padding-inline-start: 3px;
  border-inline-start: 1px solid var(--line);
}

@container figure (width >= 40rem) {
  .sheet {
    font-size: var(--text-ui);
  }

  .name {
    width: auto;
  }

  .time {
    inset-inline-start: 6rem;
  }
}
</style>
