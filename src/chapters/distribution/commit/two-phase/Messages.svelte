<script lang="ts">
// The messages between the coordinators and the participants, on one wire for each direction.
// Pressing a message drops it. A lost message stays until the next one uses its wire, and a vote
// stays while its coordinator logs the decision.

import { ramp } from '../../../../kit/draw/ramp.ts';
import type { PlayerOf } from '../../../../kit/play/player.svelte.ts';
import { letterOf } from '../../../../kit/text/nodes.ts';
import type { MessageView } from '../../../../systems/raft/projection/network.ts';
import { FOR_TICKS } from './actions.ts';
import type { twoPhase } from './scenario.ts';
import { isBetweenServers, PARTICIPANTS } from './world.ts';

let { player, coordinators }: { player: PlayerOf<typeof twoPhase>; coordinators: number[] } =
  $props();

/** Two coordinators leave no room for a long label. */
const inquire = $derived(coordinators.length === 1 ? 'decision?' : '?');
const texts: Record<string, string> = $derived({
  prepare: 'prepare',
  inquire,
  acknowledge: 'done',
});

const { state: now, nowTicks } = $derived(player);
const sent = $derived(now.cluster.network.messages.filter(isBetweenServers));
const shown = $derived(sent.filter((one) => one.fate === 'flying' || remains(one)));

function remains({ entry, name, fate, from, to }: MessageView): boolean {
  const isOnLink = (one: MessageView) =>
    [one.from, one.to].includes(from) && [one.from, one.to].includes(to);
  if (entry < (now.latest?.index ?? 0) || sent.findLast(isOnLink)?.entry !== entry) return false;
  return fate === 'dropped' || (name === 'vote' && now.records.some(({ node }) => node === to));
}

/** Returns the horizontal positions of a wire's ends, as percentages of the width. */
function wireOf(from: number, to: number): { top: number; bottom: number; isDownward: boolean } {
  const isDownward = PARTICIPANTS.includes(to);
  const [coordinator, participant] = isDownward ? [from, to] : [to, from];
  const bottom = 50 * PARTICIPANTS.indexOf(participant) + (isDownward ? 14 : 36);
  const [left, width] =
    coordinators.length === 1 ? [15, 0.7] : [50 * coordinators.indexOf(coordinator), 0.5];
  return { top: left + width * bottom, bottom, isDownward };
}
</script>

<div style:position="relative">
  <svg class="ui-overlay" aria-hidden="true">
    {#each coordinators as one (one)}
      {#each PARTICIPANTS.flatMap( (other) => [wireOf(one, other), wireOf(other, one)] ) as { top, bottom }}
        <line stroke="var(--line-strong)" stroke-width="1.5" x1="{top}%" x2="{bottom}%" y2="100%" />
      {/each}
    {/each}
  </svg>
  {#each shown as { id, from, to, name, note, fate, sentAtTicks, arrivesAtTicks, endedAtTicks } (id)}
    {const { top, bottom, isDownward } = $derived(wireOf(from, to))}
    {const progress = $derived(ramp(endedAtTicks ?? nowTicks, [sentAtTicks, arrivesAtTicks]))}
    {const depth = $derived(isDownward ? progress : 1 - progress)}
    {const text = $derived(texts[name] ?? note)}
    {const route = $derived(`${text} from ${letterOf(from)} to ${letterOf(to)}`)}
    <button
      type="button"
      class={['shape', fate]}
      data-concept={fate !== 'dropped' && ['yes', 'commit'].includes(note)
        ? 'committed'
        : undefined}
      disabled={fate !== 'flying'}
      aria-label={fate === 'flying' ? `Drop ${route}` : `${route}, ${fate}`}
      style:left="{top + depth * (bottom - top)}%"
      style:top="{100 * depth}%"
      style:translate="-50% {-100 * depth}%"
      onclick={() => player.act({ do: 'drop', message: id, forTicks: FOR_TICKS })}
    >
      {fate === 'dropped' ? '×' : isDownward ? '↓' : '↑'}
      {text}
    </button>
  {/each}
</div>

<style>
button {
  position: absolute;
  z-index: 2;
  padding: 0.2em 0.6em;
  border-radius: 1em;
  font-size: clamp(var(--text-label), 2.6cqw, 1rem);
  font-weight: 700;
  line-height: 1.2;
  white-space: nowrap;
}

.dropped {
  border: 2px dashed var(--wrong);
  color: var(--wrong);
  text-decoration: line-through;
}

/* A moving target needs a margin. */
button:enabled::before {
  content: '';
  position: absolute;
  inset: -12px;
  cursor: pointer;
}
</style>
