<script lang="ts">
// Horizontal bars on one scale, which compare the cost of the same work done in different ways.
import { cssPercent, grouped } from '../text/format.ts';

interface Props {
  /** A bar without a count is empty, and `start` offsets it. A step highlights it by its `part`. */
  bars: readonly { name: string; count: number | undefined; start?: number; part: string }[];
  unit: string;
  /** The count that fills a bar. */
  max: number;
  decimals?: number;
}
let { bars, unit, max, decimals = 0 }: Props = $props();

const textOf = (count: number) => (decimals > 0 ? count.toFixed(decimals) : grouped(count));
</script>

<p class="ui-note">{unit}</p>
<dl>
  {#each bars as { name, count, start, part } (part)}
    <dt>{name}</dt>
    <dd data-part={part}>
      <b class="ui-mono">{count === undefined ? '' : textOf(count)}</b>
      <span>
        <i
          style:margin-inline-start={start && cssPercent(start, max)}
          style:width={count ? `max(2px, ${cssPercent(count, max)})` : 0}
        ></i>
      </span>
    </dd>
  {/each}
</dl>

<style>
dl {
  display: grid;
  grid-template-columns: var(--name-width, auto) 1fr;
  gap: var(--space-1) var(--space-2);
  font-size: var(--text-label);
}

dd {
  display: grid;
  grid-template-columns: var(--count-width, 3.25rem) 1fr;
  gap: var(--space-2);
  text-align: end;
}

span {
  display: flex;
  background: var(--band);
}

i {
  background: var(--ink-soft);
}
</style>
