<script lang="ts">
// The concurrent insert figure: the list in memory, each thread's next operation, and a switch that
// replaces compare-and-swap with a plain write.

import Medium from '../../../kit/draw/Medium.svelte';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { rerunWith } from '../../../kit/play/settings.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import RadioRow from '../../../kit/ui/RadioRow.svelte';
import Lists from './Lists.svelte';
import { nextText, type ThreadsState, threads } from './threads-scenario.ts';
import {
  INITIAL_NODES,
  NEW_NODES,
  type NodeInMemory,
  THREAD_LEVELS,
  THREADS,
} from './threads-world.ts';
import { HEAD } from './world.ts';

const SWAPS = [
  ['compare', 'Compare-and-swap'],
  ['store', 'Plain write'],
] as const;
const NAMES = [...INITIAL_NODES, NEW_NODES.A, NEW_NODES.B].map(({ name }) => name).sort();

function statusOf(node: NodeInMemory | undefined, lost: readonly string[] | undefined) {
  if (!node || INITIAL_NODES.some(({ name }) => name === node.name)) return undefined;
  if (lost?.includes(node.name)) return 'lost' as const;
  return node.linked === 0 ? ('unlinked' as const) : ('fresh' as const);
}

/** Returns a column for every key, including those not yet inserted. */
function columnsOf({ nodes, lost }: ThreadsState) {
  return NAMES.map((name) => {
    const node = nodes.find((one) => one.name === name);
    return { name, height: node?.height ?? 0, linked: node?.linked, status: statusOf(node, lost) };
  });
}

function linksOf({ nodes, touched }: ThreadsState) {
  return nodes.flatMap(({ name, links, linked }) =>
    links.flatMap((to, level) => {
      if (to === undefined) return [];
      const isTouched = touched?.node === name && touched.level === level;
      const isUnlinked = name !== HEAD && level >= linked;
      const status = isTouched ? ('lit' as const) : isUnlinked ? ('unlinked' as const) : undefined;
      return [{ level, from: name, to, status }];
    }),
  );
}

/** Reruns the same interleaving with compare-and-swap or with plain writes, up to the same point. */
function setSwap(player: PlayerOf<typeof threads>, swap: 'compare' | 'store'): void {
  const { cursor, length } = player;
  rerunWith(player, 'begin', { swap });
  player.seek(cursor < length ? cursor : player.length);
}
</script>

<Figure
  scenario={threads}
  question="Can concurrent inserts lose a key?"
  storyPresses={Infinity}
  stageHeight="19rem"
>
  {#snippet stage(player)}
    {const now = $derived(player.state)}
    <div class="ui-stack">
      <Medium kind="memory">
        <Lists
          columns={columnsOf(now)}
          links={linksOf(now)}
          levels={THREAD_LEVELS}
          roomy
          label="List in memory: {now.nodes
            .map(
              ({ name, links }) =>
                `${name} points to ${links.map((to) => to ?? 'nothing yet').join(', ')}`,
            )
            .join('; ')}"
        />
      </Medium>
      <div class="threads ui-columns" style:--column="9rem">
        {#each THREADS as thread (thread)}
          {const { name } = $derived(NEW_NODES[thread])}
          {const next = $derived(now.next?.[thread])}
          <section class="ui-panel" data-part="thread-{thread}">
            <b>Thread {thread} inserts <code>{name}</code></b>
            {#if now.failed === thread}
              <p class="harm ui-bad">The swap failed.</p>
            {/if}
            {#if next?.phase === 'done'}
              <p>Reported success.</p>
            {:else if next}
              <p>Next: {nextText(next, now.swap)}.</p>
            {/if}
            {#if now.lost?.includes(name)}
              <p class="harm ui-bad">Key {name} is lost.</p>
            {/if}
          </section>
        {/each}
      </div>
    </div>
  {/snippet}
  {#snippet controls(player)}
    <RadioRow
      label="Update"
      options={SWAPS}
      value={player.state.swap}
      onchoose={(swap) => setSwap(player, swap)}
    />
  {/snippet}
</Figure>

<style>
section {
  min-height: 6.5rem;
}

.harm {
  font-size: 1.125rem;
  font-weight: 700;
}

@container figure (width < 34rem) {
  section {
    min-height: 8rem;
  }
}
</style>
