<script lang="ts" module>
import type { HTMLButtonAttributes } from 'svelte/elements';
import type { IconName } from './Icon.svelte';
import type { ScrubberParts } from './Scrubber.svelte';

/** A button. It may show an icon, or a value such as the speed, above its text. */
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
  /** Default: the speed, which otherwise follows the scrubber if there is room. */
  readonly afterPlay?: Control;
  readonly scrubber: ScrubberParts;
  /** Follows the scrubber. Its width is fixed, whatever its text. */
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
import type { Playback, Stepper } from '../play/playback.svelte.ts';
import Icon from './Icon.svelte';
import Prose from './Prose.svelte';
import Scrubber from './Scrubber.svelte';

interface Props {
  player: Playback;
  stepper: Stepper;
  parts: TransportParts;
  /** Absent if the run cannot be shared. */
  onshare: (() => void) | undefined;
}
let { player, stepper, parts, onshare }: Props = $props();

const uid = $props.id();
let root: HTMLElement;
/** The control that currently holds the tab stop. */
let focused = $state('scrubber');

const speed: Control = $derived({
  control: 'speed',
  text: 'Speed',
  value: player.speedText,
  onclick: () => player.changeSpeed(),
});

function onkeydown(event: KeyboardEvent): void {
  const key = playerKey(event);
  if (key !== 'previousControl' && key !== 'nextControl') return;
  event.preventDefault();
  const all = [...root.querySelectorAll<HTMLElement>('[data-control]')];
  const controls = all.filter(({ offsetWidth }) => offsetWidth > 0);
  const now = controls.findIndex(({ dataset }) => dataset.control === focused);
  controls.at((now + (key === 'nextControl' ? 1 : -1)) % controls.length)?.focus();
}

function onfocusin({ target }: FocusEvent): void {
  const control = (target as HTMLElement).closest<HTMLElement>('[data-control]');
  if (control?.dataset.control) focused = control.dataset.control;
}
</script>

{#snippet button({ control, text, icon, value, ...attributes }: Control)}
  <button
    class="transport-button"
    type="button"
    data-control={control}
    tabindex={control === focused ? 0 : -1}
    {...attributes}
  >
    {#if icon}<Icon name={icon} size={18} />{:else if value}<b>{value}</b>{/if}<Prose {text} />
  </button>
{/snippet}

<!-- A narrower window may hide the control that holds the tab stop. -->
<svelte:window onresize={() => root.contains(document.activeElement) || (focused = 'scrubber')} />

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
    onclick: () => stepper.back(),
    'aria-keyshortcuts': SHORTCUTS.back,
    ...parts.back,
  })}
  {@render button({
    control: 'play',
    text: player.playing ? 'Pause' : 'Play',
    icon: player.playing ? 'pause' : 'play',
    onclick: () => stepper.toggle(),
    'aria-keyshortcuts': SHORTCUTS.toggle,
    ...parts.play,
  })}
  {@render button(parts.afterPlay ?? speed)}
  <Scrubber {player} tabindex={focused === 'scrubber' ? 0 : -1} {...parts.scrubber} />
  {#if parts.seconds}
    <span class="transport-count" style:--digits="6ch"><b>{parts.seconds}</b> s</span>
  {/if}
  {#if parts.afterScrubber}{@render button(parts.afterScrubber)}{/if}
  {#if parts.afterPlay}{@render button({ ...speed, 'data-optional': '' })}{/if}
  {#if onshare}
    {@render button({
      control: 'share',
      text: 'Share',
      icon: 'share',
      onclick: onshare,
      'data-optional': parts.afterPlay && '',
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
