<script lang="ts">
// The skip list, with the path of the current search or the links of a new node.
import type { Snippet } from 'svelte';
import Lists from './Lists.svelte';
import { type Link, type ListState, linksOf, towersOf } from './projection.ts';
import { END, LEVELS } from './world.ts';

interface Props {
  now: ListState;
  levels?: number;
  /** The coin flips to show below each node. */
  coins?: Snippet<[name: string, index: number]> | undefined;
}
let { now, levels = LEVELS, coins }: Props = $props();

const towers = $derived(towersOf(now));
const passed = $derived(
  new Set(now.steps.filter(({ order }) => order === 'before').map(({ to }) => to)),
);
const last = $derived(now.steps.at(-1));
const lit = $derived(
  new Map(now.steps.map(({ level, from, to, order }) => [`${level} ${from} ${to}`, order])),
);

/** The links of a new node replace the path of the search that found its position. */
const spliced = $derived(now.fresh?.levels ? now.fresh.key : undefined);

function statusOf(name: string): 'unlinked' | 'fresh' | 'at' | 'passed' | 'too-far' | undefined {
  if (now.fresh?.key === name) return spliced ? 'fresh' : 'unlinked';
  if (spliced) return undefined;
  if (name === now.target && last?.to === name) return 'at';
  if (passed.has(name)) return 'passed';
  return last?.to === name ? 'too-far' : undefined;
}

function styleOf({ level, from, to }: Link): { status?: 'lit' | 'refused'; note?: string } {
  if (spliced) return from === spliced || to === spliced ? { status: 'lit' } : {};
  const order = lit.get(`${level} ${from} ${to}`);
  if (order === undefined) return {};
  if (order === 'before' || (order === 'at' && level === 0)) return { status: 'lit' };
  if (order === 'at') return { status: 'refused', note: 'not smaller' };
  return { status: 'refused', note: order === 'after' ? 'too far' : '' };
}

// A new node is drawn on level 0 before any link points to it.
const columns = $derived(
  towers.map(({ name, height }) => ({ name, height: height || 1, status: statusOf(name) })),
);
const links = $derived(linksOf(towers, levels).map((link) => ({ ...link, ...styleOf(link) })));
/** The new node, or else the node that the search has reached. */
const followed = $derived(
  columns.find(({ name }) => name === now.fresh?.key)?.name ??
    (last?.to === END ? last.from : last?.to),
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
  {levels}
  {followed}
  label="Skip list of {now.nodes.length} nodes; {searched}"
  foot={coins}
  footLabel="coin flips"
/>
