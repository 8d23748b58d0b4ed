<script lang="ts">
// Draws the inside of server B: its records in memory and on disk, and the response that it holds
// back until the two agree. A record approaches the disk during its sync, and enters it at the end.

import Medium from '../../../kit/draw/Medium.svelte';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { letterOf } from '../../../kit/text/nodes.ts';
import { ms } from '../../../kit/text/time.ts';
import { wordOf } from '../../../systems/raft/draw/logs/layout.ts';
import RaftCluster from '../../../systems/raft/draw/RaftCluster.svelte';
import { progressOf, type RaftLayout } from '../../../systems/raft/draw/raft-layout.ts';
import { type Labeler, labeledView } from '../../../systems/raft/draw/view.ts';
import type { SavedView } from '../../../systems/raft/projection/node.ts';
import { confirmsEntries, voteLabel } from '../../../systems/raft/scene.ts';
import { A, B, C, type realLog } from './scenario.ts';
import { heldBy, isRecovering, voterIn } from './story.ts';

let { player }: { player: PlayerOf<typeof realLog> } = $props();

const LAYOUT: RaftLayout = {
  spots: { [A]: [12, 14], [B]: [50, 72], [C]: [88, 14] },
  ports: { [B]: [50, 46] },
  sizes: { [B]: ['100%', '56%'] },
  clearance: 17,
  links: [
    [A, B],
    [A, C],
    [B, C],
  ],
};
/** The part of the way from the memory to the disk at which a record touches the disk's edge. */
const EDGE = 0.35;
const SYNC_TICKS_MAX = ms(5);
/** The events after which B starts to write or to read its disk. */
const CAUSES = ['raft.vote', 'raft.role', 'raft.append', 'node.start'];

const labelOf: Labeler = (message, state) => {
  if (message.from !== B && message.to !== B) return voteLabel(message);
  // The leader's first entry would cover B's vote, which is still on the same link.
  if (message.name === 'append') return isVoting ? undefined : 'entry';
  if (message.name === 'heartbeat') return message.name;
  return confirmsEntries(message, state) ? 'stored' : voteLabel(message);
};

const { state: now, nowTicks, between } = $derived(player);
const voter = $derived(voterIn(now));
const held = $derived(heldBy(voter));
const isVoting = $derived(
  now.network.messages.some((one) => one.name === 'vote-reply' && one.fate === 'flying'),
);
const isDown = $derived(voter.machine === 'down');
const inMemory = $derived(recordsOf({ ...voter, lastIndex: voter.log.entries.length }));
const onDisk = $derived(recordsOf(voter.saved));
const unsynced = $derived(inMemory.map((text, at) => (text === onDisk[at] ? '' : text)));
/** The progress of the power cut, in which the volatile records fall. */
const fall = $derived(isDown ? (between?.progress ?? 1) : 0);
/** The progress of the latest sync or recovery, which a crash stops. */
const progress = $derived.by(() => {
  const own = player.entries.filter(({ node }) => node === B);
  const past = own.filter(({ index }) => index < player.cursor);
  const fromTicks = past.findLast(({ event }) => CAUSES.includes(event.type))?.timeTicks ?? 0;
  const end = own.find((one) => one.timeTicks > fromTicks && one.event.type === 'file.durable');
  const toTicks = Math.min(end?.timeTicks ?? Infinity, fromTicks + SYNC_TICKS_MAX);
  return progressOf(fromTicks, toTicks, isDown ? (voter.spans.at(-1)?.fromTicks ?? 0) : nowTicks);
});

function recordsOf({ term, vote, lastIndex }: SavedView): string[] {
  const entries = voter.log.entries.slice(0, lastIndex);
  const ballot = `${vote ? `voted for ${letterOf(vote)}` : 'no vote'}\nterm ${term}`;
  return [ballot, ...entries.map((entry) => wordOf(now, entry))];
}
</script>

<!-- `shift` is the distance from the records' places, in units of that from the memory to the disk. -->
{#snippet records(texts: readonly string[], concept: string, shift = 0)}
  {#each texts as text, at (`${at} ${text}`)}
    {const area = $derived(at === 0 ? '1 / 1 / 2 / 3' : `2 / ${at}`)}
    {#if text}<p
        class="record shape"
        data-concept={concept}
        style:grid-area={area}
        style:--shift={shift}
      >
        <b>{text}</b>
      </p>{/if}
  {/each}
{/snippet}

<div class="voter ui-narrow">
  <RaftCluster view={labeledView(now, labelOf)} {nowTicks} layout={LAYOUT} hasTimers={false}>
    {#snippet inside({ id, role, status })}
      {#if id === B}
        <div class="inside" style:--fall={fall}>
          <Medium kind="memory" isOff={isDown}>
            {#if isRecovering(voter)}
              {@render records(onDisk, 1 - progress > EDGE ? 'durable' : 'volatile', 1 - progress)}
            {:else}
              {@render records(inMemory, 'volatile')}
              <p class="leader">leader: {voter.leader ? letterOf(voter.leader) : 'unknown'}</p>
              {@render records(unsynced, isDown ? 'lost' : 'volatile', EDGE * progress)}
            {/if}
          </Medium>
          <b>{held ? 'sync →' : isRecovering(voter) ? '← read' : ''}</b>
          <Medium kind="disk">{@render records(onDisk, 'durable')}</Medium>
        </div>
      {:else}
        {role === 'candidate' ? role : status}
      {/if}
    {/snippet}
    {#if held}
      <p class="held">
        not sent yet
        <b>{held === 'vote' ? `vote for ${letterOf(voter.vote)}` : 'stored'}</b>
      </p>
    {/if}
  </RaftCluster>
</div>

<style>
.voter {
  --scene-height: 18.75rem;
  --scene-height-wide: 19rem;
  --server-height: 4.2em;

  max-width: 36rem;
}

.inside {
  --lane: 20cqw;
  display: grid;
  grid-template-columns: minmax(0, 1fr) var(--lane) minmax(0, 1fr);
  width: calc(100cqw - 2 * var(--space-2));
}

.inside :global(.medium .contents.contents) {
  display: grid;
  grid-template: 2.8em 1.7em 1.1em / 1fr 1fr;
  gap: 2px;
  visibility: visible;
  opacity: 1;
}

.record,
.held {
  display: grid;
  place-items: center;
}

.record {
  white-space: pre;
  translate: calc(var(--shift) * (50cqw - var(--space-2) + var(--lane) / 2));
}

.inside :global([data-medium='disk'] .record) {
  transition: translate var(--motion-step) var(--motion-ease);

  @starting-style {
    translate: -100%;
  }
}

.inside :global([data-medium='memory'] .record),
.leader {
  z-index: 1;
  transform: translateY(calc(var(--fall) * 1.5em)) rotate(calc(var(--fall) * 8deg));
}

[data-concept='volatile'],
.leader {
  opacity: calc(1 - var(--fall));
}

[data-concept='lost'] b {
  text-decoration: line-through;
}

.leader {
  grid-area: 3 / 1 / 4 / 3;
}

/* The response waits where its flight will start. */
.held {
  inset: auto auto 57% 50%;
  translate: -50%;
}

.held b {
  padding: 1px 6px;
  background: var(--c-current-wash);
  border: 2px dashed var(--c-current);
  border-radius: 1em;
}

/* A phone has no room for the note of the erased memory. */
@container figure (width < 40rem) {
  .inside :global(.ui-note) {
    display: none;
  }
}
</style>
