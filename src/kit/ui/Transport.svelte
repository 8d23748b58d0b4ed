<script
  lang="ts"
  generics="W, A extends AnyAction, S, E extends AnyEvent"
>
// The playback controls of every figure: back, play, forward, marks, scrubber, counter, speed,
// branches and share. They form a single tab stop, and Up and Down move between them.
import Icon from './Icon.svelte';
import { partText } from '../play/caption.ts';
import { playerKey, SHORTCUTS } from '../play/keys.ts';
import type { Player } from '../play/player.svelte.ts';
import type { AnyAction, AnyEvent } from '../play/scenario.ts';
import { drawnMarks } from './scrubber-marks.ts';

interface Props {
  player: Player<W, A, S, E>;
  /** ID of the element that describes the keyboard shortcuts. */
  hintId: string;
  branchesOpen: boolean;
  branchesId: string;
  ontoggle: () => void;
  onshare: () => void;
  /** A recorded run cannot be branched or shared. */
  isRecording: boolean;
}
let { player, hintId, branchesOpen, branchesId, ontoggle, onshare, isRecording }: Props = $props();

let root: HTMLElement;
/** The control that currently holds the tab stop. */
let stop = $state('scrubber');
/** Width of the scrubber. The initial value suits a phone, and applies until it is measured. */
let linePx = $state(230);
const tabindex = (control: string) => (control === stop ? 0 : -1);

const atStart = $derived(player.cursor === 0);
const atEnd = $derived(player.cursor === player.length);
const isTimed = $derived(player.scenario.ticksPerMs !== undefined);
/** During playback, the counter updates ten times per second so that it stays readable. */
const READ_MS = 100;
const shownTicks = $derived.by(() => {
  const stepTicks = player.playing ? READ_MS * (player.scenario.ticksPerMs ?? 1) : 1;
  return Math.floor(player.nowTicks / stepTicks) * stepTicks;
});
const ms = (ticks = 0) => (ticks / 1000).toFixed(1);
const at = $derived(player.length === 0 ? 0 : player.cursor / player.length);
/** Maximum length of the counter. Reserving that width prevents layout shifts during playback. */
const digits = $derived(
  isTimed ? ms(player.entries.at(-1)?.timeTicks).length : `${player.length}`.length,
);
const spoken = $derived(
  `${isTimed ? `${ms(player.entry?.timeTicks)} ms, event ` : ''}${player.cursor} of ${player.length}: ${player.caption.map(partText).join('')}`,
);

function moveStop(step: number): void {
  const controls = [...root.querySelectorAll<HTMLElement>('[data-control]')];
  const now = controls.findIndex(({ dataset }) => dataset.control === stop);
  const next = controls[(now + step + controls.length) % controls.length];
  next?.focus();
}

function onkeydown(event: KeyboardEvent): void {
  const key = playerKey(event);
  if (key !== 'previousControl' && key !== 'nextControl') return;
  event.preventDefault();
  moveStop(key === 'nextControl' ? 1 : -1);
}

function onfocusin({ target }: FocusEvent): void {
  const control = (target as HTMLElement).closest<HTMLElement>('[data-control]');
  if (control?.dataset.control) stop = control.dataset.control;
}
</script>

{#snippet button(
  control: string,
  label: string,
  text: string,
  icon: 'back' | 'forward' | 'prev-mark' | 'next-mark',
  shortcut: string,
  unavailable: boolean,
  press: () => void,
)}
  <button
    class="transport-button"
    type="button"
    data-control={control}
    tabindex={tabindex(control)}
    aria-label={label}
    title={label}
    aria-keyshortcuts={shortcut}
    aria-disabled={unavailable}
    onclick={press}><Icon name={icon} size={20} />{text}</button
  >
{/snippet}

<!-- svelte-ignore a11y_no_noninteractive_element_interactions (its keys move between its controls) -->
<div
  class="transport"
  role="group"
  aria-label="Playback"
  aria-describedby={hintId}
  bind:this={root}
  {onkeydown}
  {onfocusin}
>
  <div class="transport-keys">
    {@render button('prev-mark', 'Skip to the previous mark', 'Skip', 'prev-mark', SHORTCUTS.previousMark, atStart, () =>
      player.previousMark(),
    )}
    {@render button('back', 'Step back', 'Back', 'back', SHORTCUTS.back, atStart, () => player.back())}
    <button
      class="transport-button"
      type="button"
      data-primary
      data-control="play"
      tabindex={tabindex('play')}
      aria-label={player.playing ? 'Pause' : 'Play'}
      aria-keyshortcuts={SHORTCUTS.toggle}
      aria-disabled={player.length === 0}
      onclick={() => player.toggle()}
      ><Icon name={player.playing ? 'pause' : 'play'} size={20} />{player.playing ? 'Pause' : 'Play'}</button
    >
    {@render button('forward', 'Step forward', 'Step', 'forward', SHORTCUTS.forward, atEnd, () =>
      player.forward(),
    )}
    {@render button('next-mark', 'Skip to the next mark', 'Skip', 'next-mark', SHORTCUTS.nextMark, atEnd, () =>
      player.nextMark(),
    )}
  </div>
  <div class="scrubber" bind:clientWidth={linePx}>
    <span class="scrubber-past" style:width="{at * 100}%"></span>
    {#each drawnMarks(player.marks, player.length, linePx) as mark (mark.cursor)}
      <span
        class="scrubber-mark"
        data-kind={mark.kind}
        style:--at={mark.cursor / Math.max(player.length, 1)}
        title={mark.label}
      ></span>
    {/each}
    <input
      class="scrubber-range"
      type="range"
      min="0"
      max={player.length}
      value={player.cursor}
      data-control="scrubber"
      tabindex={tabindex('scrubber')}
      aria-label="Event"
      aria-valuetext={spoken}
      oninput={(event) => player.seek(event.currentTarget.valueAsNumber)}
    />
  </div>
  <output class="transport-count" style:--digits="{digits}ch"
    >{#if isTimed}<b>{ms(shownTicks)}</b> ms{:else}<b>{player.cursor}</b> / {player.length}{/if}</output
  >
  <div class="transport-tools">
    <button
      class="transport-button transport-pace"
      type="button"
      data-control="speed"
      tabindex={tabindex('speed')}
      onclick={() => player.changeSpeed()}><b>{player.speed === 0.5 ? '½' : player.speed}×</b>Speed</button
    >
    {#if !isRecording}
      <button
        class="transport-button"
        type="button"
        data-control="branches"
        tabindex={tabindex('branches')}
        aria-label="Branches: {player.branches.list.length}"
        aria-expanded={branchesOpen}
        aria-controls={branchesId}
        onclick={ontoggle}><Icon name="branch" size={20} />Branches</button
      >
      <button
        class="transport-button"
        type="button"
        data-control="share"
        tabindex={tabindex('share')}
        aria-label="Share a link to this moment"
        title="Share a link to this moment"
        onclick={onshare}><Icon name="share" size={20} />Share</button
      >
    {/if}
  </div>
</div>

<style>
  .transport-button[aria-disabled='true'] {
    color: var(--line-strong);
    background: none;
    cursor: default;
  }

  .transport-button[data-primary][aria-disabled='true'] {
    color: var(--ground);
    background: var(--line-strong);
  }

  .transport-pace b {
    font-family: var(--font-mono);
    font-size: var(--text-ui);
    font-weight: 400;
    line-height: 20px;
  }

  @container figure (width < 23.5rem) {
    .transport-pace {
      display: none;
    }
  }
</style>
