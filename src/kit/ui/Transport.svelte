<script lang="ts">
// The playback controls of every figure: Back, Play, Step, the scrubber, Share and More. They form a
// single tab stop, and Up and Down move between them.
import { captionText } from '../play/caption.ts';
import { playerKey, SHORTCUTS } from '../play/keys.ts';
import type { AnyPlayer } from '../play/player.svelte.ts';
import Icon, { type IconName } from './Icon.svelte';
import { drawnMarks } from './scrubber-marks.ts';

interface Props {
  player: AnyPlayer;
  /** ID of the element that describes the keyboard shortcuts. */
  hintId: string;
  /** ID of the panel that More opens. */
  toolsId: string;
  areToolsOpen: boolean;
  /** Absent for a recorded run, which cannot be shared. */
  onshare: (() => void) | undefined;
}
let { player, hintId, toolsId, areToolsOpen = $bindable(), onshare }: Props = $props();

let root: HTMLElement;
/** The control that currently holds the tab stop. */
let stop = $state('scrubber');
/** Width of the scrubber. The initial value suits a phone, and applies until it is measured. */
let linePx = $state(130);

const at = $derived(player.length === 0 ? 0 : player.cursor / player.length);
const isAtEnd = $derived(player.cursor === player.length && player.nextStep === undefined);
const playLabel = $derived(player.playing ? 'Pause' : isAtEnd ? 'Replay' : 'Play');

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
  if (control?.dataset.control) stop = control.dataset.control;
}
</script>

{#snippet button(control: string, text: string, icon: IconName, onclick: () => void, aria: object)}
  <button
    class="transport-button"
    type="button"
    data-control={control}
    tabindex={control === stop ? 0 : -1}
    {onclick}
    {...aria}
  >
    <Icon name={icon} size={18} />{text}
  </button>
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
  {@render button('back', 'Back', 'back', () => player.back(), {
    'aria-label': 'Step back',
    'aria-keyshortcuts': SHORTCUTS.back,
    'aria-disabled': player.cursor === 0 && !player.step,
  })}
  {@render button('play', playLabel, player.playing ? 'pause' : 'play', () => player.toggle(), {
    'aria-keyshortcuts': SHORTCUTS.toggle,
    'aria-disabled': player.length === 0,
  })}
  {@render button('forward', 'Step', 'forward', () => player.forward(), {
    'aria-label': 'Step forward',
    'aria-keyshortcuts': SHORTCUTS.forward,
    'aria-disabled': isAtEnd,
  })}
  <div class="scrubber" bind:clientWidth={linePx}>
    <span class="scrubber-past" style:width="{at * 100}%"></span>
    {#each drawnMarks(player.marks, player.length, linePx) as mark (mark.cursor)}
      <span
        class="scrubber-mark"
        data-kind={mark.kind}
        style:--at={mark.cursor / Math.max(player.length, 1)}
      ></span>
    {/each}
    <input
      class="scrubber-range"
      type="range"
      min="0"
      max={player.length}
      value={player.cursor}
      data-control="scrubber"
      tabindex={stop === 'scrubber' ? 0 : -1}
      aria-label="Event"
      aria-valuetext="{player.cursor} of {player.length}: {captionText(player.caption)}"
      oninput={(event) => player.seek(event.currentTarget.valueAsNumber)}
    />
  </div>
  {#if onshare}
    {@render button('share', 'Share', 'share', onshare, {
      'aria-label': 'Share a link to this moment',
    })}
  {/if}
  {@render button('more', 'More', 'more', () => (areToolsOpen = !areToolsOpen), {
    'aria-label': 'More: events, speed and branches',
    'aria-expanded': areToolsOpen,
    'aria-controls': toolsId,
  })}
</div>
