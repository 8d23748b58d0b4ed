<script lang="ts" module>
export interface MenuItem {
  readonly label: string;
  readonly isFault?: boolean;
  /** An action, which also closes the menu, or the items of a submenu. */
  readonly choice: (() => void) | readonly MenuItem[];
}

export function powerItem(isUp: boolean, toggle: () => void): MenuItem {
  return { label: isUp ? 'Pull the plug' : 'Start it', isFault: isUp, choice: toggle };
}

/** Returns a submenu with an item for the cable to each peer. */
export function cablesItem(
  cables: readonly { name: string; isCut: boolean; toggle: () => void }[],
): MenuItem {
  return {
    label: cables.some(({ isCut }) => isCut) ? 'Cables…' : 'Cut a cable…',
    isFault: true,
    choice: cables.map(({ name, isCut, toggle }) => ({
      label: `${isCut ? 'Reconnect' : 'Cut from'} ${name}`,
      isFault: !isCut,
      choice: toggle,
    })),
  };
}
</script>

<script lang="ts">
// A small panel of actions, drawn inside a `.machine-map` next to a machine. Escape or a press
// elsewhere closes it. `--menu-top` overrides its vertical position.
import { on } from 'svelte/events';
import { type Place, ROWS } from './layout.ts';
import { magnificationOf } from '../../../kit/ui/magnification.ts';
import Prose from '../../../kit/ui/Prose.svelte';

interface Props {
  title: string;
  /** The machine that the menu belongs to. */
  node: number;
  place: Place;
  items: readonly MenuItem[];
  /** Set if the focus should move into the panel. */
  takesFocus?: boolean;
  onclose: () => void;
}
let { title, node, place, items, takesFocus = true, onclose }: Props = $props();

/** The room above a machine for its crown or its tag. */
const GAP_PX = 18;

let panel: HTMLElement;
let submenu: readonly MenuItem[] | undefined = $state.raw();

const isAbove = $derived(place.tier === 'storage');
const map = () => panel.closest('.machine-map') as HTMLElement;
const machine = () =>
  map().querySelector<HTMLElement>(`[data-machine="${node}"], .server[data-node="${node}"]`);

$effect(() => {
  void submenu;
  keepInView();
  if (takesFocus) panel.querySelector<HTMLElement>('.action')?.focus({ preventScroll: true });
});

$effect(() =>
  on(map(), 'keydown', (event) => {
    if (panel.contains(document.activeElement)) moveFocus(event);
    if (event.key !== 'Escape') return;
    event.stopPropagation(); // the same key would also leave full screen
    close();
  }),
);

/** Moves the panel above its machine if it would end below the window, a pinned caption or Step. */
function keepInView(): void {
  panel.style.marginTop = '';
  const below =
    panel.closest('.figure')?.querySelectorAll('.figure-caption, .figure-controls') ?? [];
  const controls = [...below].find(
    (one) => one.matches('.figure-controls') || getComputedStyle(one).position === 'sticky',
  );
  const limit = Math.min(innerHeight, controls?.getBoundingClientRect().top ?? Infinity);
  const { bottom, height } = panel.getBoundingClientRect();
  const end = (machine()?.getBoundingClientRect().top ?? 0) - GAP_PX;
  if (bottom > limit && end > height)
    panel.style.marginTop = `${(end - bottom) / magnificationOf(panel)}px`;
}

function moveFocus(event: KeyboardEvent): void {
  const step = { ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1 }[event.key];
  if (step === undefined) return;
  event.preventDefault();
  const buttons = [...panel.querySelectorAll('button')];
  const at = buttons.findIndex((button) => button === document.activeElement);
  buttons.at((at + step) % buttons.length)?.focus({ preventScroll: true });
}

/** Closes the menu, and returns the focus to its machine. */
export function close(): void {
  if (map().contains(document.activeElement)) machine()?.focus({ preventScroll: true });
  onclose();
}

function choose({ choice }: MenuItem): void {
  if (typeof choice === 'function') {
    choice();
    close();
  } else submenu = choice;
}

function onpointerdown({ target }: PointerEvent): void {
  if (!(target as Element).closest?.('.menu, .machine')) onclose();
}
</script>

<svelte:window {onpointerdown} />

<div
  class={['menu', { above: isAbove }]}
  role="group"
  aria-label={title}
  style:--x="{place.x}cqw"
  style:--y={isAbove ? ROWS.storage.top - GAP_PX : ROWS[place.tier].bottom + 10}
  bind:this={panel}
>
  <p class="ui-row">{title}</p>
  <div class="ui-row">
    {#each submenu ?? items as item, index (index)}
      <button
        class="action"
        type="button"
        data-kind={item.isFault ? 'fault' : undefined}
        onclick={() => choose(item)}
      >
        <Prose text={item.label} />
      </button>
    {/each}
  </div>
  <button class="close ui-pressable" type="button" aria-label="Close" onclick={close}>×</button>
</div>

<style>
.menu {
  --width: min(19.5rem, 100cqw);
  position: absolute;
  top: var(--menu-top, calc(var(--y) * var(--unit)));
  left: clamp(0px, var(--x) - var(--width) / 2, 100cqw - var(--width));
  z-index: 4;
  width: var(--width);
  padding: 0 var(--space-2) var(--space-2);
  background: var(--surface);
  border: 2px solid var(--ink);
  border-radius: 6px;
  box-shadow: 0 6px 18px color-mix(in srgb, var(--ground) 40%, rgb(0 0 0 / 0.3));
}

:global(.machine-map):has(.menu) {
  z-index: 3;
}

.above {
  translate: 0 -100%;
}

p {
  min-height: var(--target);
  margin-inline-end: var(--target);
  font-weight: 600;
  line-height: 1.2;
}

.action {
  flex: 1 0 40%;
  justify-content: center;
  padding-inline: var(--space-1);
}

.action[data-kind='fault'] {
  padding-inline-start: var(--space-4);
}

.close {
  position: absolute;
  top: 0;
  right: 0;
  width: var(--target);
  height: var(--target);
  font-size: 1.5rem;
}
</style>
