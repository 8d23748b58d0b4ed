<script lang="ts">
// The Ranges tab: the servers' ranges, and the client's cached map on the same key axis.
import { letterOf } from '../../../kit/draw/nodes.ts';
import KeyLine from '../../../kit/worlds/database/KeyLine.svelte';
import { columnAt, type KeyRange } from '../../../kit/worlds/database/key-line.ts';
import { STORAGE } from '../../../kit/worlds/database/small-world.ts';
import { holderIn, type RangesState } from './scenario.ts';
import { KEYS } from './world.ts';

let { state: now }: { state: RangesState } = $props();

const servers = STORAGE.map((node) => ({ node, name: letterOf(node) }));
const holder = $derived(holderIn(now.ranges));

const placeOf = ({ start, end }: KeyRange) =>
  `${columnAt(KEYS, start) + 2} / ${columnAt(KEYS, end) + 2}`;
</script>

<div class="names">
  <KeyLine ranges={now.ranges} {servers} keys={KEYS} />
  <div class="memory" style:--columns={KEYS.length}>
    <span>k’s map</span>
    <span class="unknown"></span>
    {#each now.known as range (range.start)}
      {@const node = holderIn([range])}
      <span
        class="shape"
        data-concept={node === holder ? undefined : 'corrupt'}
        style:grid-column={placeOf(range)}
      >
        {letterOf(node)}{node === holder ? '' : ', stale'}
      </span>
    {/each}
  </div>
</div>

<style>
.names {
  --names: 3.75rem;
}

.memory {
  display: grid;
  grid-template-columns: var(--names) repeat(var(--columns), minmax(0, 1fr));
  align-items: center;
  min-height: 2.2rem;
  margin-block-start: var(--space-3);
  font-size: var(--text-label);
}

.memory > * {
  grid-row: 1;
}

.unknown {
  grid-column: 2 / -1;
  border-block-start: 2px dotted var(--line-strong);
}

.shape {
  margin-inline: 5px 3px;
  padding: 0.2rem 0.4rem;
  overflow: hidden;
  white-space: nowrap;
}
</style>
