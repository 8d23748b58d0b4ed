<script lang="ts">
// The concurrent insert figure: the list in memory, each thread's next operation, and a switch that
// replaces compare-and-swap with a plain store.

import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import Lists from './Lists.svelte';
import { COMING, type NodeSeen, THERE, THREAD_LEVELS, THREADS } from './threads.ts';
import { nextText, type ThreadsState, threads } from './threads-scenario.ts';
import { HEAD } from './world.ts';

const NAMES = [...THERE, COMING.A, COMING.B].map(({ name }) => name).sort();

function toneOf(node: NodeSeen | undefined, lost: readonly string[] | undefined) {
  if (!node || THERE.some(({ name }) => name === node.name)) return undefined;
  if (lost?.includes(node.name)) return 'lost' as const;
  return node.linked === 0 ? ('unlinked' as const) : ('fresh' as const);
}

/** Returns a column for every key, including those not yet inserted. */
function columnsOf({ nodes, lost }: ThreadsState) {
  return NAMES.map((name) => {
    const node = nodes.find((one) => one.name === name);
    return { name, height: node?.height ?? 0, tone: toneOf(node, lost) };
  });
}

function linksOf({ nodes, touched }: ThreadsState) {
  return nodes.flatMap(({ name, links, linked }) =>
    links.flatMap((to, level) => {
      if (to === undefined) return [];
      const isTouched = touched?.node === name && touched.level === level;
      const isOut = name !== HEAD && level >= linked;
      const tone = isTouched ? ('lit' as const) : isOut ? ('unlinked' as const) : undefined;
      return [{ level, from: name, to, tone }];
    }),
  );
}

/** Reruns the same interleaving with compare-and-swap or with plain stores. */
function setSwap(player: PlayerOf<typeof threads>, swap: 'compare' | 'store'): void {
  const { history } = player.run;
  const actions = history.actions.map((action) =>
    action.do === 'begin' ? { ...action, swap } : action,
  );
  player.replace({ ...history, actions }, swap === 'store' ? 'broken' : 'fixed');
  player.seek(player.length);
}
</script>

<Figure
  scenario={threads}
  question="Two threads insert at the same place, without a lock. Is a key lost?"
  stageLabel="Memory"
  stageHeight="24rem"
  source={false}
>
  {#snippet stage(player)}
    {@const now = player.state}
    <div class="switch" role="group" aria-label="How links are changed">
      <button
        class="action"
        type="button"
        aria-pressed={now.swap === 'compare'}
        onclick={() => setSwap(player, 'compare')}
      >
        Compare-and-swap
      </button>
      <button
        class="action"
        type="button"
        aria-pressed={now.swap === 'store'}
        onclick={() => setSwap(player, 'store')}
      >
        Plain store: break it
      </button>
    </div>
    <div class="memory">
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
    </div>
    <div class="threads">
      {#each THREADS as thread (thread)}
        {@const { name, height } = COMING[thread]}
        <section data-done={now.next?.[thread].phase === 'done' ? '' : undefined}>
          <p class="who">Thread {thread}: insert <code>{name}</code>, height {height}</p>
          <p><span>next</span> {now.next ? nextText(now.next[thread], now.swap) : '–'}</p>
          <p><span>operations</span> {now.turns[thread]}</p>
        </section>
      {/each}
    </div>
    <p class="outcome" role="status" data-lost={now.lost && now.lost.length > 0 ? '' : undefined}>
      {#if now.lost === undefined}Failed swaps: {now.retries}.
      {:else if now.lost.length === 0}Every key is found. Failed swaps: {now.retries}.
      {:else}Inserted but not found: <code>{now.lost.join(', ')}</code>.{/if}
    </p>
  {/snippet}
</Figure>

<style>
.switch,
.threads {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2);
}

.switch .action[aria-pressed='true'] {
  border-color: var(--ink);
  border-width: 2.5px;
  font-weight: 600;
}

.memory {
  max-width: 34rem;
  margin-block: var(--space-3);
}

.threads {
  display: grid;
  grid-template-columns: repeat(2, minmax(0, 1fr));
  gap: var(--space-4);
}

section {
  min-height: 5.4rem;
  padding: var(--space-2) var(--space-3);
  border: var(--stroke) solid var(--line-strong);
}

section[data-done] {
  color: var(--ink-soft);
  border-style: dotted;
}

p {
  margin: 0;
  font-size: var(--text-label);
}

.who {
  font-size: var(--text-ui);
  font-weight: 600;
}

section span {
  color: var(--ink-soft);
}

.outcome {
  min-height: 1.6rem;
  margin-top: var(--space-2);
  font-size: var(--text-ui);
}

.outcome[data-lost] {
  font-weight: 600;
  color: var(--c-corrupt);
}

@container figure (width < 34rem) {
  .threads {
    gap: var(--space-2);
  }

  section {
    min-height: 9rem;
    padding: var(--space-2);
  }
}
</style>
