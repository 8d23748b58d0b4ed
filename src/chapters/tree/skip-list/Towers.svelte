<script lang="ts">
// The skip list with the current search or insert, above its cost and that of a plain list. While
// playback rests, the reader can point at a key or a gap to see its search instead.
import { minIndex } from 'd3';
import type { ComponentProps } from 'svelte';
import CostBars from '../../../kit/draw/CostBars.svelte';
import { SCROLLER } from '../../../kit/draw/follow-action.ts';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { type Caption, captionOf } from '../../../kit/text/caption.ts';
import CoinFlips from './CoinFlips.svelte';
import Lists from './Lists.svelte';
import { layoutOf } from './layout.ts';
import { searchAt } from './pointing.ts';
import { levelsOf } from './projection.ts';
import type { skipList } from './scenario.ts';
import { sceneOf } from './scene.ts';
import { costOf } from './story.ts';
import { END, HEAD, LEVELS } from './world.ts';

type Props = { player: PlayerOf<typeof skipList> } & Pick<ComponentProps<typeof Lists>, 'foot'>;
let { player, foot }: Props = $props();

/** The reader's place (pointing.ts) and the caption that it covers, until the player moves. */
let pointed = $derived<{ place: number; isByKey: boolean; covered: Caption } | undefined>(
  void [player.state, player.currentStep, player.between, player.isMoving],
);

/** A search omits the empty levels, unless the reader can raise a node into them. */
const levels = $derived(
  player.state.target && !player.state.fresh && !foot ? levelsOf(player.state) : LEVELS,
);
const played = $derived(sceneOf(player.state, levels, player.step, player.between));
const now = $derived(pointed ? searchAt(player.state, pointed.place) : player.state);
const { drawing, keys, count, plain } = $derived(pointed ? sceneOf(now, levels) : played);
const path = $derived(now.steps.map(({ to }) => (to === END ? 'the end' : to)).join(', '));

function point(place: number, isByKey: boolean): void {
  if (player.isMoving || place === pointed?.place) return;
  pointed = { place, isByKey, covered: pointed?.covered ?? player.caption };
  player.remark(captionOf(costOf(now)), player.step);
}

function stopPointing(): void {
  if (pointed) player.remark(pointed.covered, player.step);
  pointed = undefined;
}

const listOf = (target: EventTarget | null) => (target as Element).closest('.lists');

function pointAt({ type, target, clientX }: PointerEvent): void {
  // A passing pointer must not answer a prediction.
  if (type === 'pointermove' && player.premise && !pointed) return;
  const box = listOf(target)?.getBoundingClientRect();
  const { x } = layoutOf(drawing.columns);
  const places = [x(HEAD, 1), ...now.nodes.flatMap(({ key }) => [x(key), x(key, 1)])];
  if (box)
    point(
      minIndex(places, (at) => Math.abs(box.left + at * box.width - clientX)),
      false,
    );
  else stopPointing();
}

function pointByKey(event: KeyboardEvent): void {
  const [from, last] = [pointed?.place ?? 0, 2 * now.nodes.length];
  const place = { ArrowLeft: from - 1, ArrowRight: from + 1, Home: 0, End: last }[event.key];
  if (place === undefined || event.target !== event.currentTarget) return;
  event.preventDefault();
  point(Math.min(Math.max(place, 0), last), true);
}
</script>

<svelte:document onpointerdown={({ target }) => listOf(target) || stopPointing()} />

<div class={['towers', { pointed }]} style:--empty-levels={LEVELS - levels}>
  <Lists
    columns={drawing.columns}
    links={drawing.links}
    strokes={drawing.strokes}
    tags={drawing.tags}
    {...SCROLLER}
    tabindex={player.isAtPrompt ? undefined : 0}
    {levels}
    {foot}
    followed={(pointed?.isByKey ? drawing : played.drawing).followed}
    label="Skip list of {now.nodes.length} nodes; {now.target
      ? `searching ${now.target}: ${path}`
      : 'no search'}"
    aria-label="Keys and gaps. Left and Right show the search for each."
    onkeydown={pointByKey}
    onpointermove={pointAt}
    onpointerup={pointAt}
    onpointerleave={({ pointerType }) => pointerType === 'mouse' && stopPointing()}
    onpointercancel={stopPointing}
    onblur={() => pointed?.isByKey && stopPointing()}
  />
  <div class="readout">
    {#if now.target}
      <div class="cost" data-part="cost" data-bare>
        <CostBars
          unit="Comparisons"
          max={Math.max(keys, count)}
          bars={[
            ...(levels > 1 ? [{ name: 'Skip list', count, part: 'skip-list' }] : []),
            { name: 'Plain list', count: levels > 1 ? plain : count, part: 'linked-list' },
          ]}
        />
      </div>
      {#if player.state.fresh && !foot}<CoinFlips coins={played.coins} />{/if}
    {:else}
      <p class="hint ui-note">Point at any key or gap to see its search.</p>
    {/if}
  </div>
</div>

<style>
.towers {
  position: relative;
  --level-height: var(--row-height, clamp(2.85rem, 8.4cqi, 3.35rem + var(--stage-spare) / 20));
  --cell-height: calc(0.58 * var(--level-height));
  --lanes: 0.8rem 1.25rem;
  --more-top: calc(4 * var(--level-height) + 0.6rem);
  --count-width: 1.25rem;
}

/* Level 0 keeps its place as levels are added. A still needs no room for them. */
.towers:not(:global(.still *)) {
  padding-block-start: calc(var(--empty-levels) * var(--level-height));
}

.readout {
  display: flex;
  gap: var(--space-3);
  align-items: center;
  justify-content: center;
  height: 4.25rem;
}

.cost {
  flex: 1;
}

.cost :global([data-part='skip-list'] i) {
  background: var(--c-current);
}

/* The step's highlights and coins belong to another search. */
div.pointed :global([data-focus]) {
  outline-color: transparent;
}

.pointed :global(.tosses),
:global(.still) .readout:has(.hint) {
  display: none;
}
</style>
