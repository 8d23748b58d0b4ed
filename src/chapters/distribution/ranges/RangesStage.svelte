<script lang="ts">
// The stage of the range map figure: the servers' ranges, the client's cached map on the same key
// axis, and the requests and responses of its last read.
import { letterOf } from '../../../kit/draw/nodes.ts';
import KeyLine from '../../../kit/worlds/database/KeyLine.svelte';
import { columnAt, type KeyRange } from '../../../kit/worlds/database/key-line.ts';
import { STORAGE } from '../../../kit/worlds/database/small-world.ts';
import { type Asked, holderIn, type RangesState } from './scenario.ts';
import { KEY, KEYS } from './world.ts';

let { state: now }: { state: RangesState } = $props();

const servers = STORAGE.map((node) => ({ node, name: letterOf(node) }));
const holder = $derived(holderIn(now.ranges));

const placeOf = ({ start, end }: KeyRange) =>
  `${columnAt(KEYS, start) + 2} / ${columnAt(KEYS, end) + 2}`;
function answerOf({ answer }: Asked): string {
  if (answer === 'map') return letterOf(holderIn(now.known));
  if (answer === 'value') return `${KEY} = ${now.read?.value}`;
  return answer ?? '…';
}
</script>

<div class="names">
  <KeyLine ranges={now.ranges} {servers} keys={KEYS} />
  <div class="memory" style:--columns={KEYS.length}>
    <span class="whose">k’s map</span>
    <span class="unknown"></span>
    {#each now.known as range (range.start)}
      {@const node = holderIn([range])}
      <span
        class="shape"
        data-concept={node === holder ? undefined : 'corrupt'}
        style:grid-column={placeOf(range)}
      >
        {letterOf(node)}{#if node !== holder}<span class="old">, stale</span>{/if}
      </span>
    {/each}
  </div>
</div>

<ol aria-label="Client k’s requests">
  {#each now.asked as one, i (i)}
    <li data-answer={one.answer}>
      <span>k asks {one.node === undefined ? 'the coordinator' : letterOf(one.node)}</span>
      <b>{answerOf(one)}</b>
    </li>
  {/each}
</ol>
<p class="result">
  {#if now.read?.isOld}
    <span class="concept" data-concept="corrupt">A stale value.</span> The latest is {now.value}.
  {/if}
</p>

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
  padding-block-start: var(--space-3);
  border-block-start: 1px solid var(--line);
  font-size: var(--text-label);
}

.memory > * {
  grid-row: 1;
}

.whose {
  white-space: nowrap;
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

ol {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2) var(--space-3);
  align-content: start;
  min-height: 3.6rem;
  margin: var(--space-4) 0 0;
  padding: 0;
  list-style: none;
}

li {
  display: grid;
  margin: 0;
  padding: var(--space-1) var(--space-3);
  border-inline-start: 3px solid var(--line-strong);
  font-size: var(--text-label);
  line-height: 1.4;
}

li b {
  font-family: var(--font-mono);
  font-size: var(--text-ui);
}

li[data-answer='moved'] {
  border-color: var(--c-corrupt);
}

li[data-answer='value'] {
  border-color: var(--s-committed);
}

.result {
  min-height: 1.6rem;
  margin: var(--space-2) 0 0;
}

@container figure (width < 40rem) {
  .names {
    --names: 2.9rem;
  }

  .old {
    display: none;
  }

  ol {
    min-height: 5.8rem;
  }
}
</style>
