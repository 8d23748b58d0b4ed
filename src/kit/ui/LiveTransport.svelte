<script lang="ts">
// The playback controls of the live cluster. They look like those of a figure, but the scrubber
// covers a moving window of time instead of a fixed list of events.

import type { Mark } from '../draw/cluster/chart.ts';
import type { LivePlayback } from '../play/live-playback.svelte.ts';
import Icon, { type IconName } from './Icon.svelte';

interface Props {
  player: LivePlayback;
  /** The time between two frames of the timeline. */
  sampleTicks: number;
  actions: readonly Mark[];
  onreset: () => void;
  onshare?: () => void;
}
let { player, sampleTicks, actions, onreset, onshare }: Props = $props();

/** Waiting lets repeated arrow keys share one replay. */
const SETTLE_MS = 250;
const SECOND_TICKS = 1_000_000;

const index = $derived(player.index);
const frames = $derived(player.timeline.frames);
const last = $derived(Math.max(frames.length - 1, 1));
/** During playback the counter follows the samples, so that it stays readable. */
const shownTicks = $derived(player.playing ? (frames[index]?.atTicks ?? 0) : player.frame.atTicks);
const seconds = $derived((shownTicks / SECOND_TICKS).toFixed(2));
const marks = $derived.by(() => {
  const fromTicks = frames[0]?.atTicks ?? 0;
  const spanTicks = last * sampleTicks;
  return actions
    .filter(({ atTicks }) => atTicks >= fromTicks)
    .map(({ atTicks, name }) => ({ at: Math.min((atTicks - fromTicks) / spanTicks, 1), name }));
});

let settleTimer: ReturnType<typeof setTimeout> | undefined;

function scrub(to: number): void {
  clearTimeout(settleTimer);
  player.scrub(to);
}

function settleSoon(): void {
  clearTimeout(settleTimer);
  settleTimer = setTimeout(() => void player.settle(), SETTLE_MS);
}

function rewind(): void {
  scrub(Math.max(index - 10, 0));
  settleSoon();
}
</script>

{#snippet button(text: string, icon: IconName, onclick: () => void, attributes = {})}
  <button class="transport-button" type="button" {onclick} {...attributes}>
    <Icon name={icon} size={18} />{text}
  </button>
{/snippet}

<div class="transport" role="group" aria-label="Playback">
  {@render button('Rewind', 'back', rewind)}
  {@render button(
    player.playing ? 'Pause' : 'Play',
    player.playing ? 'pause' : 'play',
    () => (player.playing ? player.pause() : player.play()),
    { 'data-control': 'play' },
  )}
  <button class="transport-button" type="button" onclick={() => player.changeSpeed()}>
    <b>{player.speed === 0.5 ? '½' : player.speed}×</b>Speed
  </button>
  <div class="scrubber">
    <span class="scrubber-past" style:width="{(100 * index) / last}%"></span>
    {#each marks as { at, name }, place (place)}
      <span class="scrubber-mark" data-kind="crash" style:--at={at} title={name}></span>
    {/each}
    <input
      class="scrubber-range"
      type="range"
      min="0"
      max={last}
      value={index}
      aria-label="Time"
      aria-valuetext={player.playing ? 'playing' : `${seconds} seconds`}
      onpointerdown={() => player.pause()}
      oninput={(event) => scrub(event.currentTarget.valueAsNumber)}
      onchange={settleSoon}
    />
  </div>
  <span class="transport-count" style:--digits="6ch"><b>{seconds}</b> s</span>
  {@render button('Start over', 'restart', onreset)}
  {#if onshare}
    {@render button('Share', 'share', onshare, { 'aria-label': 'Share a link to this moment' })}
  {/if}
</div>

<style>
.transport-button {
  padding-inline: var(--space-1);
}

.transport-count {
  padding-inline-end: var(--space-3);
}

.transport-button b {
  font: var(--text-ui) / 18px var(--font-mono);
}

/* On a phone, the scrubber and the time have a row of their own. */
@container figure (width < 40rem) {
  .transport {
    flex-wrap: wrap;
    justify-content: space-around;
  }

  .scrubber {
    flex-basis: calc(100% - 7rem);
    order: -1;
  }

  .transport-count {
    order: -1;
  }
}
</style>
