<script lang="ts">
// The path of one lookup down a tree, with a line to each child of the nodes that it reads.

import { grouped } from '../../../kit/text/format.ts';
import { outcome, type Position } from '../../../kit/what-if/position.ts';
import WhatIf from '../../../kit/what-if/WhatIf.svelte';
import { LARGE_ROWS } from './state.ts';
import { RUNS } from './what-if.ts';

type Run = (typeof RUNS)[number];

const LEVELS_MAX = Math.max(...RUNS.map(({ path }) => path.length));

function describe({ children, path }: Run): Position {
  const width = Number(children.toPrecision(1));
  return {
    stop: width,
    answer: `With ${children > 2 ? 'room for about ' : ''}${width} children per node, finding one row among ${grouped(LARGE_ROWS)} takes ${path.length} disk reads.`,
    outcomes: { 'Disk reads': outcome(path.length, children > 2) },
  };
}

/** Returns the positions of each node and of its children, as percentages of the width. */
function layOut({ path }: Run) {
  let next = 50;
  return path.map(({ choices, chosen }) => {
    const x = next;
    const width = 8 * Math.log2(choices);
    const left = Math.max(0, Math.min(x - width / 2, 100 - width));
    const children = Array.from({ length: choices }, (_, at) =>
      Math.round(left + (width * at) / (choices - 1)),
    );
    next = children[chosen] ?? x;
    return { x, children: [...new Set(children)] };
  });
}
</script>

<WhatIf
  question="What if a node had only two children?"
  control="Children per node"
  origin="a naive tree, and SQLite with two page sizes"
  chapter="tree/pages"
  runs={RUNS}
  {describe}
>
  {#snippet drawing(run)}
    {const nodes = $derived(layOut(run))}
    <div class="levels" style:--levels={LEVELS_MAX}>
      {#each run.path as { choices }, level (level)}
        <p class="ui-spread">
          <b>read {level + 1}</b>
          {#if choices > 0}picks 1 of {choices}{:else}<b>found</b>{/if}
        </p>
      {/each}
      {#if nodes.length < LEVELS_MAX}
        <b class="saved ui-center ui-good ui-text">
          {LEVELS_MAX - nodes.length} fewer levels than the binary tree
        </b>
      {/if}
      <svg class="ui-overlay" viewBox="0 -0.5 100 {LEVELS_MAX}" preserveAspectRatio="none">
        {#each nodes as { x, children }, y (y)}
          <path d={children.map((child) => `M${x} ${y}L${child} ${y + 1}`).join('')} />
          <path class="child" d={children.map((child) => `M${child} ${y + 1}h0.01`).join('')} />
        {/each}
        <polyline points={nodes.map(({ x }, y) => `${x},${y}`).join(' ')} />
        <path class="visited" d={nodes.map(({ x }, y) => `M${x} ${y}h0.01`).join('')} />
      </svg>
    </div>
  {/snippet}
</WhatIf>

<style>
.levels {
  --pitch: 0.95rem;
  position: relative;
  display: flex;
  flex-direction: column;
  height: calc(var(--levels) * var(--pitch));
  font-size: var(--text-min);
  line-height: var(--pitch);
}

p:nth-child(odd) {
  background: var(--band);
}

.saved {
  flex: 1;
  border: 1px dashed var(--line-strong);
}

svg {
  inset: 0 auto 0 3rem;
  width: calc(100% - 8.5rem);
  fill: none;
  stroke: var(--line-strong);
  stroke-linecap: round;
}

.child {
  stroke-width: 5;
}

polyline {
  stroke: var(--c-current);
  stroke-width: 2.5;
}

.visited {
  stroke: var(--c-durable);
  stroke-width: 10;
}
</style>
