<script lang="ts" module>
import type { HTMLButtonAttributes } from 'svelte/elements';
import type { IconName } from './Icon.svelte';

/** A button. It shows an icon, or else a value such as the speed, above its text. */
interface Control extends HTMLButtonAttributes {
  /** Identifies the button in `data-control`. */
  readonly control: string;
  readonly text: string;
  readonly icon?: IconName;
  readonly value?: string;
}

/** The parts of the transport that differ between a `Player` and a `LivePlayer`. */
export interface TransportParts {
  readonly back: Control;
  /** Overrides the attributes of Play. */
  readonly play?: Partial<Control>;
  readonly afterPlay: Control;
  readonly scrubber: {
    readonly label: string;
    readonly valueText: string;
    /** Selects the positions at which the scrubber stops without Shift. Default: all. */
    readonly isStop?: ((cursor: number) => boolean) | undefined;
  };
  /** Follows the scrubber, and may come and go. */
  readonly afterScrubber?: Control | undefined;
  /** The displayed time, next to the scrubber. */
  readonly seconds?: string;
  readonly last: Control;
  /** Describes the Left and Right keys to a screen reader. */
  readonly hint: string;
}
</script>

<script lang="ts">
// The playback controls of every figure. They form a single tab stop, and Up and Down move between
// them.
import { playerKey, SHORTCUTS } from '../play/keys.ts';
import type { Playback } from '../play/playback.svelte.ts';
import Icon from './Icon.svelte';
import Prose from './Prose.svelte';
import { drawnMarks } from './scrubber-marks.ts';

interface Props {
  player: Playback;
  parts: TransportParts;
  /** Absent if the run cannot be shared. */
  onshare: (() => void) | undefined;
}
let { player, parts, onshare }: Props = $props();

const uid = $props.id();
let root: HTMLElement;
/** The control that currently holds the tab stop. */
let focused = $state('scrubber');
let isShiftDown = false;
/** Width of the scrubber. The initial value suits a phone, and applies until it is measured. */
let linePx = $state(130);

const { start } = $derived(player);
const stop = $derived(focused === 'reset' && !parts.afterScrubber ? 'scrubber' : focused);
const marks = $derived(player.marks.filter(({ cursor }) => cursor > start));
const fractionOf = (cursor: number): number =>
  (cursor - start) / Math.max(player.length - start, 1);

function onkeydown(event: KeyboardEvent): void {
  const key = playerKey(event);
  if (key !== 'previousControl' && key !== 'nextControl') return;
  event.preventDefault();
  const controls = [...root.querySelectorAll<HTMLElement>('[data-control]')];
  const now = controls.findIndex(({ dataset }) => dataset.control === stop);
  controls.at((now + (key === 'nextControl' ? 1 : -1)) % controls.length)?.focus();
}

function onfocusin({ target }: FocusEvent): void {
  const control = (target as HTMLElement).closest<HTMLElement>('[data-control]');
  if (control?.dataset.control) focused = control.dataset.control;
}

/** A drag moves to the nearest stop. Any other input, such as a swipe, continues in its direction. */
function scrub({ currentTarget: input }: { currentTarget: HTMLInputElement }): void {
  const { isStop } = parts.scrubber;
  const wanted = input.valueAsNumber;
  let [below, above] = [wanted, wanted];
  while (isStop && !isShiftDown && !isStop(below)) below--;
  while (isStop && !isShiftDown && !isStop(above)) above++;
  const isAbove = player.isScrubbing ? above - wanted < wanted - below : wanted > player.cursor;
  player.seek(isAbove ? above : below);
  input.valueAsNumber = player.cursor;
}

function grabScrubber({ shiftKey }: PointerEvent): void {
  isShiftDown = shiftKey;
  player.pause();
  player.isScrubbing = true;
}

function releaseScrubber(): void {
  isShiftDown = false;
  player.isScrubbing = false;
}
</script>

{#snippet button({ control, text, icon, value, ...attributes }: Control)}
  <button
    class="transport-button"
    type="button"
    data-control={control}
    tabindex={control === stop ? 0 : -1}
    {...attributes}
  >
    {#if icon}<Icon name={icon} size={18} />{:else}<b>{value}</b>{/if}<Prose {text} />
  </button>
{/snippet}

<!-- svelte-ignore a11y_no_noninteractive_element_interactions (its keys move between its controls) -->
<div
  class="transport"
  role="group"
  aria-label="Playback"
  aria-describedby="{uid}-hint"
  bind:this={root}
  {onkeydown}
  {onfocusin}
>
  {@render button({
    onclick: () => player.back(),
    'aria-keyshortcuts': SHORTCUTS.back,
    ...parts.back,
  })}
  {@render button({
    control: 'play',
    text: player.playing ? 'Pause' : 'Play',
    icon: player.playing ? 'pause' : 'play',
    onclick: () => player.toggle(),
    'aria-keyshortcuts': SHORTCUTS.toggle,
    ...parts.play,
  })}
  {@render button(parts.afterPlay)}
  <div class="scrubber" bind:clientWidth={linePx}>
    <span class="scrubber-past" style:width="{fractionOf(player.cursor) * 100}%"></span>
    {#each drawnMarks(marks, player.length - start, linePx) as { kind, cursor }, place (place)}
      <span class="scrubber-mark" data-kind={kind} style:--at={fractionOf(cursor)}></span>
    {/each}
    <input
      class="scrubber-range"
      type="range"
      min={start}
      max={player.length}
      value={player.cursor}
      data-control="scrubber"
      tabindex={stop === 'scrubber' ? 0 : -1}
      aria-label={parts.scrubber.label}
      aria-valuetext={parts.scrubber.valueText}
      oninput={scrub}
      onpointerdown={grabScrubber}
      onpointermove={({ shiftKey }) => (isShiftDown = shiftKey && player.isScrubbing)}
      onpointerup={releaseScrubber}
      onpointercancel={releaseScrubber}
    />
  </div>
  {#if parts.seconds}
    <span class="transport-count" style:--digits="6ch"><b>{parts.seconds}</b> s</span>
  {/if}
  {#if parts.afterScrubber}{@render button(parts.afterScrubber)}{/if}
  {#if onshare}
    {@render button({
      control: 'share',
      text: 'Share',
      icon: 'share',
      onclick: onshare,
      'aria-label': 'Share a link to this moment',
    })}
  {/if}
  {@render button(parts.last)}
</div>
<p class="sr-only" id="{uid}-hint">
  {parts.hint} Space plays. Up and Down move between the controls.
</p>

<style>
.transport-button b {
  font: var(--text-ui) / 18px var(--font-mono);
}
</style>
