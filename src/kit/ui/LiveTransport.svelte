<script lang="ts">
// The playback controls of the live cluster. They look like those of a figure, but the scrubber
// covers a moving window of time instead of a fixed list of events.

import type { Mark } from '../draw/cluster/chart.ts';
import Icon from './Icon.svelte';

interface Playback {
  readonly playing: boolean;
  readonly speed: number;
  readonly frame: { readonly atTicks: number };
  readonly timeline: { readonly frames: readonly { readonly atTicks: number }[] };
  play(): void;
  pause(): void;
  changeSpeed(): void;
  /** Shows a frame of the timeline. */
  scrub(index: number): void;
  /** Moves the run to the displayed frame. */
  settle(): unknown;
}

interface Props {
  player: Playback;
  /** The time between two frames of the timeline. */
  sampleTicks: number;
  actions: readonly Mark[];
  /** The index of the displayed frame in the player's timeline. */
  index: number;
  onreset: () => void;
  onshare?: () => void;
}
let { player, sampleTicks, actions, index, onreset, onshare }: Props = $props();

/** Waiting lets repeated arrow keys share one replay. */
const SETTLE_MS = 250;
const SECOND_TICKS = 1_000_000;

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

<div class="transport" role="group" aria-label="Playback">
  <div class="transport-keys">
    <button class="transport-button" type="button" onclick={rewind}>
      <Icon name="back" size={20} />Rewind
    </button>
    <button
      class="transport-button"
      type="button"
      data-primary
      data-control="play"
      onclick={() => (player.playing ? player.pause() : player.play())}
    >
      <Icon name={player.playing ? 'pause' : 'play'} size={20} />{player.playing ? 'Pause' : 'Play'}
    </button>
    <button class="transport-button" type="button" onclick={() => player.changeSpeed()}>
      <b>{player.speed === 0.5 ? '½' : player.speed}×</b>Speed
    </button>
  </div>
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
  <div class="transport-tools">
    <button class="transport-button" type="button" onclick={onreset}>
      <Icon name="restart" size={20} />Start over
    </button>
    {#if onshare}
      <button
        class="transport-button"
        type="button"
        aria-label="Share a link to this moment"
        onclick={onshare}
      >
        <Icon name="share" size={20} />Share
      </button>
    {/if}
  </div>
</div>

<style>
.transport-button {
  padding-inline: var(--space-1);
}

.transport-button b {
  font-family: var(--font-mono);
  font-size: var(--text-ui);
  font-weight: 400;
  line-height: 20px;
}

/* These five buttons fit in one row even on a small phone. */
@container figure (width < 40rem) {
  .transport-keys {
    grid-area: 2 / 1;
  }

  .transport-tools {
    grid-area: 2 / 2;
  }
}
</style>
