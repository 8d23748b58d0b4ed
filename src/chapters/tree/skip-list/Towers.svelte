<script lang="ts">
// The skip list of twelve letters, with the path of the current search.
import type { Snippet } from 'svelte';
import Lists from './Lists.svelte';
import { type ListState, linksOf, towersOf } from './projection.ts';
import { END, LEVELS } from './world.ts';

interface Props {
  now: ListState;
  /** The coin flips to show below each node. */
  coins?: Snippet<[name: string, index: number]> | undefined;
}
let { now, coins }: Props = $props();

const towers = $derived(towersOf(now));
const passed = $derived(
  new Set(now.steps.filter(({ order }) => order === 'before').map(({ to }) => to)),
);
const last = $derived(now.steps.at(-1));
const lit = $derived(
  new Map(now.steps.map(({ level, from, to, order }) => [`${level} ${from} ${to}`, order])),
);

function statusOf(name: string): 'fresh' | 'at' | 'passed' | 'too-far' | undefined {
  if (now.fresh?.key === name) return 'fresh';
  if (name === now.target && last?.to === name) return 'at';
  if (passed.has(name)) return 'passed';
  return last?.to === name ? 'too-far' : undefined;
}

function statusOfLink(key: string) {
  const order = lit.get(key);
  if (order === undefined) return undefined;
  return order === 'before' || order === 'at' ? ('lit' as const) : ('refused' as const);
}

const columns = $derived(towers.map((tower) => ({ ...tower, status: statusOf(tower.name) })));
const links = $derived(
  linksOf(towers, LEVELS).map((link) => ({
    ...link,
    status: now.fresh ? undefined : statusOfLink(`${link.level} ${link.from} ${link.to}`),
    note:
      !now.fresh && lit.get(`${link.level} ${link.from} ${link.to}`) === 'after' ? 'too far' : '',
  })),
);
const searched = $derived(
  now.target === undefined
    ? 'no search'
    : `searching ${now.target}: ${now.steps.map(({ to }) => (to === END ? 'the end' : to)).join(', ')}`,
);
</script>

<Lists
  {columns}
  {links}
  levels={LEVELS}
  label="Skip list of {now.nodes.length} nodes; {searched}"
  foot={coins}
  footLabel="coin flips"
/>
