<script lang="ts">
// A large structure drawn as a strip, with its entries from left to right in iteration order.
import { cssPercent } from '../../../kit/text/format.ts';
import { isInRange, NAMES, RANGE, type Side } from './keys.ts';
import type { LargeScan } from './large-scan.ts';

let { scan, side, checked }: { scan: LargeScan; side: Side; checked: number } = $props();

/** Each run of checked entries, as its first position and its length. */
const runs = $derived(
  side === 'hash' ? [[0, checked]] : scan.checkedInSorted.slice(0, checked).map((at) => [at, 1]),
);
/** The keys in the range, in the order of `scan.matches`. In the list, they share one label. */
const names = NAMES.filter((name) => isInRange(name, RANGE));
const labels = $derived(side === 'hash' ? names : [`← ${names.toSorted().join(' ')}`]);
</script>

<div class="shape strip {side}" aria-hidden="true">
  {#each runs as [at = 0, length = 0] (at)}
    <i
      class="ui-extent"
      style:left={cssPercent(at, scan.size)}
      style:width={cssPercent(length, scan.size)}
    ></i>
  {/each}
  {#each labels as label, index (label)}
    {const left = $derived(cssPercent(scan.matches[side][index] ?? 0, scan.size))}
    <b
      class="ui-mono"
      style:left
      style:top={cssPercent(index + 0.5, labels.length)}
      style:translate="{side === 'hash' ? `-${left}` : 0} -50%"
    >
      {label}
    </b>
  {/each}
</div>

<style>
.strip {
  position: absolute;
  inset: var(--space-1) 0 0;
}

i {
  min-width: 2px;
  background: var(--c-current);
  opacity: 0.55;
}

b {
  position: absolute;
  padding-inline: var(--space-1);
  background: var(--ink);
  white-space: nowrap;
  color: var(--ground);
}

.sorted b {
  background: var(--surface);
  border-inline-start: 3px solid var(--ink);
  color: var(--ink);
}
</style>
