<script lang="ts">
// The frame of a live cluster. Its scrubber covers a moving window of time. The layout of the
// contents is in src/kit/styles/live.css.
import type { ComponentProps } from 'svelte';
import type { LivePlayer } from '../play/live-player.svelte.ts';
import Frame from './Frame.svelte';
import { eventScale } from './slider-scale.ts';
import type { TransportParts } from './Transport.svelte';

interface Props extends Omit<ComponentProps<typeof Frame>, 'transport'> {
  player: LivePlayer;
}
let { player, onstartover, root = $bindable(), ...rest }: Props = $props();

const SECOND_TICKS = 1_000_000;

/** During playback the time follows the samples, so that it stays readable. */
const shown = $derived((player.playing && player.samples[player.cursor]) || player.frame);
const seconds = $derived((shown.atTicks / SECOND_TICKS).toFixed(2));
const scale = $derived(eventScale(player));
const transport: TransportParts = $derived({
  back: { control: 'back', text: 'Rewind', icon: 'back' },
  scrubber: { label: 'Time', valueText: player.playing ? 'playing' : `${seconds} seconds`, scale },
  seconds,
  last: { control: 'restart', text: 'Start over', icon: 'restart', onclick: onstartover },
  hint: 'Left and Right move through the last seconds, in smaller steps with Shift.',
});
</script>

<Frame {...rest} class="live" data-width="full" {player} {transport} {onstartover} bind:root />
