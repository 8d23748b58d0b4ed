<script lang="ts">
// Draws a membership change: an outline around the old voters and another around the new voters,
// with the progress toward a majority of each.
import type { ComponentProps } from 'svelte';
import RaftCluster from '../../../systems/raft/draw/RaftCluster.svelte';
import { ringLayout, type Spots } from '../../../systems/raft/draw/raft-layout.ts';
import type { DrawnServer } from '../../../systems/raft/draw/raft-view.ts';
import Tally from '../../../systems/raft/draw/Tally.svelte';
import { type Labeler, labeledView } from '../../../systems/raft/draw/view.ts';
import { entryAt } from '../../../systems/raft/projection/log.ts';
import { appendOf } from '../../../systems/raft/projection/network.ts';
import { leadersOf, nodeOf, type RaftState } from '../../../systems/raft/projection/state.ts';
import { confirmsEntries, voteLabel } from '../../../systems/raft/scene.ts';
import { changeOf, currentOf, electionIn } from './quorums.ts';
import { FIVE, THREE } from './scenario.ts';

interface Props extends Pick<
  ComponentProps<typeof RaftCluster>,
  'selected' | 'onselect' | 'children'
> {
  state: RaftState;
  nowTicks: number;
  /** Set if each server has its own configuration. The tallies then count votes. */
  isDirect?: boolean;
}
let { state: now, nowTicks, isDirect = false, children, ...selecting }: Props = $props();

/** The spots form a convex polygon in ID order. */
const SPOTS: Spots = { 1: [42, 23], 2: [16, 51], 3: [42, 79], 4: [84, 79], 5: [84, 23] };
/** An outline passes through here in place of a server that it excludes. */
const CENTER = [42, 42];

const labelOf: Labeler = (message, state) => {
  const { kind, name, from, to, note } = message;
  if (isDirect || kind === 'heartbeat') return '';
  // A repeated message would cover the first one.
  const same = state.network.messages.filter((one) => one.from === from && one.note === note);
  if (same.find((one) => one.to === to && one.fate === 'flying') !== message) return undefined;
  if (name === 'append') {
    const entry = entryAt(nodeOf(state, from)!.log, appendOf(note).last);
    return entry?.kind === 'configuration' ? 'change' : 'entry';
  }
  if (confirmsEntries(message, state)) return 'stored';
  return voteLabel(message) ?? (isChanging ? undefined : '');
};

const { old, next } = $derived(
  isDirect ? { old: electionIn(now, THREE), next: electionIn(now, FIVE) } : changeOf(now),
);
const isChanging = $derived(!!old || changeOf(now).isPending);
const leader = $derived(leadersOf(now)[0]?.id);
const members = $derived([...new Set([...next.voters, ...(old?.voters ?? [])])]);
const links = $derived(
  isDirect
    ? ringLayout(FIVE, []).links
    : [...members, ...currentOf(now).learners].flatMap((id) =>
        leader && id !== leader ? [[leader, id] as const] : [],
      ),
);
const sets = $derived([...(old ? [{ set: 'old', ...old }] : []), { set: 'new', ...next }]);
/** The larger set is drawn first and wider, so that it surrounds the smaller one. */
const outlines = $derived(
  sets
    .toReversed()
    .filter(({ voters }) => voters.length > 0)
    .sort((a, b) => b.voters.length - a.voters.length)
    .map(({ set, voters }, depth) => ({
      set,
      path: `M${FIVE.map((id) => (voters.includes(id) ? SPOTS[id] : CENTER)).join('L')}Z`,
      widthPx: 104 - 18 * depth,
      isOuter: depth === 0 && voters.includes(5) && voters.includes(1),
      isCentered: !voters.includes(2),
    })),
);

function statusOf({ id, role }: DrawnServer): string {
  if (isDirect) return THREE.includes(id) ? 'uses old' : 'uses new';
  return members.includes(id) ? 'voter' : role === 'learner' ? role : 'no vote';
}
</script>

<div class="quorums ui-narrow">
  <div class="tallies">
    {#each sets as { set, label, counted, needed, voters } (set)}
      <div data-set={set}>
        <Tally {label} {counted} {needed} total={old ? voters.length : 0} part={set} />
      </div>
    {/each}
  </div>
  <RaftCluster
    view={labeledView(now, labelOf)}
    {nowTicks}
    layout={{ spots: SPOTS, links }}
    hasTimers={!leader && !isDirect}
    isCompact
    {...selecting}
  >
    {#snippet ground()}
      {#each outlines as { set, path, widthPx } (set)}
        <g data-set={set}>
          <path class="edge" d={path} stroke-width={widthPx} />
          <path class="inside" d={path} stroke-width={widthPx - 5} />
        </g>
      {/each}
    {/snippet}
    {#each outlines as { set, isOuter, isCentered } (set)}
      <b class={['name', { outer: isOuter, centered: isCentered }]} data-set={set}>
        {isChanging ? `${set} set` : 'voters'}
      </b>
    {/each}
    {@render children?.()}
    {#snippet inside(server)}{statusOf(server)}{/snippet}
  </RaftCluster>
</div>

<style>
.quorums {
  --scene-height: 15rem;
  --scene-height-wide: clamp(14.5rem, var(--stage-room, 100rem) - 6.5rem, 18rem);
  --server-width: 3.9rem;
  --server-height: 2.6rem;

  max-width: 36rem;
}

:global(.exercise) .quorums {
  --scene-height: 12.5rem;
  --scene-height-wide: 13rem;
}

[data-set='old'] {
  --tally: var(--r-candidate);
}

[data-set='new'] {
  --tally: var(--s-committed);
}

.tallies {
  display: grid;
  grid-template-rows: 1fr 1fr;
  gap: var(--space-1);
  margin-block-end: var(--space-2);
}

.tallies [data-set='new'] {
  grid-row: 2;
}

.edge,
.inside {
  stroke-linecap: round;
  stroke-linejoin: round;
}

.edge {
  fill: none;
  stroke: var(--tally);
}

.inside {
  fill: color-mix(in srgb, var(--tally) 10%, var(--surface));
  stroke: color-mix(in srgb, var(--tally) 10%, var(--surface));
}

.name {
  inset: 28% auto auto 16%;
  padding-inline: 0.4em;
  translate: -50% -50%;
  background: var(--tally);
  border-radius: var(--radius);
  color: var(--on-solid);
  white-space: nowrap;
}

/* The usual place is above B, and so outside a set that lacks B. */
.centered {
  inset: 48% auto auto 42%;
}

.outer {
  inset: 4% auto auto 66%;
}
</style>
