<script lang="ts" generics="Message extends Transit">
// The messages in flight on the cluster map. A transfer is a coin, which turns solid once it has
// committed. Only transforms change from one frame to the next.
import type { TransactionName } from '../state.ts';
import type { Cargo, Transit } from './cargo.ts';
import { curveOf, type Places, pointOn, ROWS, shiftOf, transformOf } from './layout.ts';
import { assignSprites, type Sprite, SpriteMover } from './sprites.ts';

interface Props {
  messages: readonly Message[];
  places: Places;
  nowTicks: number;
  /** Returns undefined for a message that is not drawn. */
  cargoOf: (message: Message) => Cargo | undefined;
  /** Draws each message at the middle of its cable, for reduced motion. */
  isStill: boolean;
  /** Keeps the elements of delivered messages for reuse, which makes playback cheaper. */
  reusesElements: boolean;
  /** The transaction whose coins are highlighted. */
  followed?: TransactionName | undefined;
  onfollow?: ((transaction: TransactionName) => void) | undefined;
}
let { messages, places, nowTicks, cargoOf, isStill, reusesElements, followed, onfollow }: Props =
  $props();

/** The limit for each of the two layers. */
const FLIGHTS_MAX = 16;
/** Messages that wait for a busy server line up on their cable, this far apart. */
const QUEUE_STEP = 0.04;
/** Moves an idle element off the screen. Hiding it would repaint the map. */
const PARKED = 'translate(-100vw, 0px) translate(-50%, -50%)';

/** A message that is sent into a cut cable travels as far as the cut. */
const isBlocked = ({ reason, sentAtTicks, endedAtTicks }: Message): boolean =>
  reason === 'severed' && endedAtTicks === sentAtTicks;

const flights = $derived.by(() => {
  const lastSentTicks = messages.at(-1)?.sentAtTicks ?? 0;
  const isShown = (message: Message): boolean =>
    message.fate === 'flying' || (isBlocked(message) && lastSentTicks < message.arrivesAtTicks);
  const queued = new Map<number, number>();
  return messages.filter(isShown).flatMap((message) => {
    const [from, to] = [places.get(message.from), places.get(message.to)];
    const cargo = cargoOf(message);
    if (!from || !to || !cargo) return [];
    const ahead = queued.get(message.to) ?? 0;
    if (message.arrivesAtTicks < lastSentTicks) queued.set(message.to, ahead + 1);
    const limit = Math.max(1 - ahead * QUEUE_STEP, 0.5);
    const look = `${cargo.kind} ${cargo.label} ${cargo.transaction !== undefined}`;
    return [{ message, cargo, look, limit, curve: curveOf(from, to) }];
  });
});

/** Reads go directly to storage, so they pass behind the coordinators. */
const isBehind = ({ kind }: Cargo): boolean => kind === 'read' || kind === 'housekeeping';

type Flight = (typeof flights)[number];
type Sprites = readonly Sprite<Flight>[];

/** Returns a function that updates the sprites of one layer. */
function layerOf(includes: (cargo: Cargo) => boolean): () => Sprites {
  let sprites: Sprites = [];
  return () => {
    const shown = flights.filter(({ cargo }) => includes(cargo)).slice(0, FLIGHTS_MAX);
    sprites = assignSprites(reusesElements ? sprites : [], shown);
    return sprites;
  };
}

const behind = $derived.by(layerOf(isBehind));
const inFront = $derived.by(layerOf((cargo) => !isBehind(cargo)));

let box: DOMRectReadOnly | undefined = $state.raw();

/** Browsers restyle plain pixels much faster than the relative units that the poster needs. */
function transformAt({ message, curve, limit }: Flight): string {
  const part = Math.min(progressOf(message), limit);
  const point = pointOn(curve, part);
  if (box === undefined) return `${transformOf(point)} ${shiftOf(curve, part)}`;
  const x = (point.x * box.width) / 100;
  const y = (point.y * box.height) / ROWS.storage.top;
  return `translate(${x.toFixed(1)}px, ${y.toFixed(1)}px) translate(-50%, -50%) ${shiftOf(curve, part)}`;
}

function progressOf(message: Message): number {
  if (isStill) return 0.5;
  const { sentAtTicks, arrivesAtTicks } = message;
  const fraction = (nowTicks - sentAtTicks) / Math.max(arrivesAtTicks - sentAtTicks, 1);
  return Math.min(Math.max(fraction, 0), 1) * (isBlocked(message) ? 0.5 : 1);
}

/** Returns an attachment that positions a layer's elements while they are being reused. */
const moves = (sprites: () => Sprites) => (layer: HTMLElement) => {
  if (!reusesElements) return undefined;
  const mover = new SpriteMover();
  $effect(() => {
    for (const [index, { flight }] of sprites().entries()) {
      const element = layer.children[index];
      if (element) mover.move(element, flight ? transformAt(flight) : PARKED);
    }
  });
  return () => mover.release();
};

function follow(flight: Flight | undefined): void {
  const transaction = flight?.cargo.transaction;
  if (transaction) onfollow?.(transaction);
}
</script>

{#snippet marks(sprites: Sprites)}
  {#each sprites.map(({ model }) => model) as model, place (place)}
    <!-- The button "Follow a transfer" does the same for the keyboard. -->
    <span
      class={[
        'flight ui-label',
        {
          followable: onfollow && model.cargo.transaction,
          followed: followed && sprites[place]?.flight?.cargo.transaction?.id === followed.id,
        },
      ]}
      data-cargo={model.cargo.kind}
      aria-hidden="true"
      style:transform={reusesElements ? undefined : transformAt(model)}
      onclick={() => follow(sprites[place]?.flight)}
    >
      {model.cargo.label}
    </span>
  {/each}
{/snippet}

<div class="layer" bind:contentRect={box} {@attach moves(() => behind)}>
  {@render marks(behind)}
</div>
<div class="layer front" {@attach moves(() => inFront)}>{@render marks(inFront)}</div>

<style>
/* Containment keeps a new message from restyling or laying out the machines. */
.layer {
  position: absolute;
  inset: 0 0 auto;
  height: var(--storage-top);
  contain: size layout style;
  pointer-events: none;
  will-change: transform;
}

.front {
  z-index: 3;
}

.flight {
  top: 0;
  left: 0;
  min-width: 1.75rem;
  padding-inline: 3px;
  border: 2px solid transparent;
  border-radius: 1rem;
  font-size: var(--text-label);
  font-weight: 700;
  line-height: 1.5rem;
  text-align: center;
  will-change: transform;
}

.followable {
  cursor: zoom-in;
  pointer-events: auto;
}

.followed {
  outline: 3px solid var(--c-current);
  outline-offset: 1px;
}

[data-cargo='pending'] {
  --m: var(--x-intent);
  background: var(--f-value);
  border-color: var(--x-intent);
  color: var(--f-value-ink);
}

[data-cargo='committed'] {
  background: var(--x-committed);
  color: var(--on-solid);
}

[data-cargo='aborted'] {
  --m: var(--wrong);
  background: var(--surface);
  border-color: var(--wrong);
  color: var(--wrong);
}

[data-cargo='vote'],
[data-cargo='copy'] {
  background: var(--r-candidate);
  border-radius: var(--radius);
  line-height: 1.1rem;
  color: var(--on-solid);
}

[data-cargo='copy'] {
  background: var(--c-volatile);
}

.flight:empty {
  width: 10px;
  min-width: 0;
  height: 10px;
  padding: 0;
}

[data-cargo='read'] {
  background: var(--surface);
  border-color: var(--s-replicated);
}

[data-cargo='housekeeping'] {
  background: var(--ink-soft);
  background-clip: padding-box;
}
</style>
