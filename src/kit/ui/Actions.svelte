<script lang="ts" module>
import type { AnyPlayer } from '../play/player.svelte.ts';
import type { ActionButton, AnyAction } from '../play/scenario.ts';

/** A button that applies an action or, given a function, calls it. A function needs a label. */
export type Button<A extends AnyAction = AnyAction> = ActionButton<A | (() => void)>;
</script>

<script lang="ts">
// A row of action buttons, in which the suggested press is the most prominent.
import type { Snippet } from 'svelte';
import Icon from './Icon.svelte';
import Prose from './Prose.svelte';
import { Steady, UNFINISHED } from './steady.svelte.ts';

interface Props {
  player: AnyPlayer;
  /** Defaults to the scenario's buttons. */
  buttons?: readonly Button[] | undefined;
  /** Set for a row that suggests no press, because another control leads. */
  isSecondary?: boolean;
  /** Set while the buttons may change even inside an action. */
  isUnsteady?: boolean;
  /** Further controls, which follow the buttons. */
  children?: Snippet | undefined;
}
let { player, buttons, isSecondary = false, isUnsteady = false, children }: Props = $props();

const offered: readonly Button[] = $derived(buttons ?? player.buttons);
const reasonOf = ({ action, unavailable }: Button) =>
  unavailable ?? (typeof action === 'function' ? undefined : player.ended);
const available = $derived(isSecondary ? [] : offered.filter((one) => reasonOf(one) === undefined));
const labelOf = ({ action, label }: Button): string => label ?? player.scenario.label(action);
const isCut = (button: Button): boolean => labelOf(button) === 'Cut the power';
const verbOf = ({ action }: Button) => (typeof action === 'object' ? action.do : undefined);

/** A power cut comes first, so that no other label can move it. */
const ordered = $derived(offered.toSorted((a, b) => Number(isCut(b)) - Number(isCut(a))));
// svelte-ignore state_referenced_locally (a figure keeps its player)
const held = new Steady(
  player,
  () => {
    const suggested = available.find(({ isSuggested }) => isSuggested) ?? available[0];
    return { row: ordered, place: suggested ? ordered.indexOf(suggested) : -1 };
  },
  () => isUnsteady || isSecondary,
);
const { place } = $derived(held.value);
const shown = $derived(held.value.row.map(updated));

/** Returns what a held button does now. For example, "Crash the leader" must find the new leader. */
function updated(button: Button, nth: number): Button {
  const current = ordered[nth];
  const namesake = [current ?? [], ordered].flat().find((one) => labelOf(one) === labelOf(button));
  if (namesake) return namesake;
  // A function may depend on the current state, but an action still does what its label says.
  if (!current || !verbOf(button) || verbOf(button) !== verbOf(current))
    return { ...button, unavailable: UNFINISHED };
  return button.unavailable ? current : { ...button, unavailable: current.unavailable };
}

/** The reason that the figure accepts no further action. The frame explains a run that has ended. */
const whyFull = $derived.by(() => {
  if (isSecondary || children || available.length > 0 || player.ended) return undefined;
  return player.isAtEnd && !player.isMoving ? shown[0]?.unavailable : undefined;
});

let row: HTMLElement;
/** The button that was last pressed with the keyboard. */
let pressed: HTMLButtonElement | undefined;

function notePress({ detail, target }: MouseEvent): void {
  const button = (target as Element).closest('button');
  pressed = detail === 0 && button && button === document.activeElement ? button : undefined;
}

function press({ action }: Button): void {
  if (typeof action === 'function') action();
  else player.act(action);
}

// A button loses the focus when its own action disables it, so the suggested button takes over, at
// the latest after playback. The buttons among the further controls depend on the run and the state.
$effect(() => {
  void [available, place, player.run, player.state];
  const { playing } = player;
  const figure = row.closest<HTMLElement>('.figure');
  const isUnfocused = [pressed, figure, document.body].includes(
    document.activeElement as HTMLElement,
  );
  if (!pressed || !isUnfocused || (!pressed.disabled && document.activeElement === pressed)) return;
  const next = row.querySelector<HTMLElement>('[data-primary]:enabled');
  if (next || !playing) pressed = undefined;
  (next ?? figure)?.focus({ preventScroll: true });
});
</script>

<!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_noninteractive_element_interactions (it only observes the clicks of its buttons, which keys also cause) -->
<div
  class="figure-actions"
  role="group"
  aria-label="Actions"
  bind:this={row}
  onclickcapture={notePress}
>
  <!-- Keyed by position, so a pressed button keeps the focus even if its label changes. -->
  {#each shown as button, nth (nth)}
    {const { action, kind, key, isManual } = $derived(button)}
    {const label = $derived(labelOf(button))}
    <button
      class="action"
      type="button"
      data-kind={kind}
      data-label={label}
      data-primary={nth === place ? '' : undefined}
      data-manual={isManual ? '' : undefined}
      disabled={reasonOf(button) !== undefined}
      title={reasonOf(button)}
      aria-keyshortcuts={key}
      onclick={() => press(button)}
    >
      {#if typeof action === 'object' && action.do === 'cut'}<Icon
          name="crash"
          size={18}
        />{/if}<Prose text={label} />
    </button>
  {/each}
  {@render children?.()}
  {#if whyFull}<p class="figure-full" role="status"><Prose text={whyFull} /></p>{/if}
</div>
