// Assigns the messages in flight to the elements that draw them.
//
// A browser can move an element without laying out or painting anything, but adding, removing or
// relabeling one costs both. Under load, a message starts or ends in almost every frame, so an
// element outlives its message and waits for another one with the same appearance.

export interface Sprite<Flight> {
  /** The flight from which the element was rendered. Later ones have the same `look`. */
  readonly model: Flight;
  /** Undefined while the element is idle and out of sight. */
  readonly flight: Flight | undefined;
}

/** Beyond this many elements, an idle one changes its appearance instead. */
export const SPRITES_MAX = 24;

/** Returns one sprite for each flight, plus the idle ones. Equal `look`s share elements. */
export function assignSprites<Flight extends { readonly look: string }>(
  previous: readonly Sprite<Flight>[],
  flights: readonly Flight[],
): Sprite<Flight>[] {
  const sprites = previous.map(({ model }): Sprite<Flight> => ({ model, flight: undefined }));
  const unmatched: Flight[] = [];
  for (const flight of flights) {
    const index = sprites.findIndex((one) => !one.flight && one.model.look === flight.look);
    const model = sprites[index]?.model;
    if (model === undefined) unmatched.push(flight);
    else sprites[index] = { model, flight };
  }
  for (const flight of unmatched) {
    const index = sprites.length < SPRITES_MAX ? -1 : sprites.findIndex((one) => !one.flight);
    sprites[index < 0 ? sprites.length : index] = { model: flight, flight };
  }
  return sprites;
}

/**
 * Sets transforms through paused animations instead of inline styles. The browser then skips
 * selector matching, and Chromium also skips regrouping the page into layers. These animations never
 * run, so a position still depends only on virtual time.
 */
export class SpriteMover {
  readonly #held = new Map<Element, { readonly animation: Animation; transform: string }>();

  move(element: Element, transform: string): void {
    const held = this.#held.get(element);
    if (held?.transform === transform) return;
    const keyframes = { transform: [transform, transform] };
    if (held === undefined) {
      const animation = element.animate(keyframes, { duration: 1, fill: 'both' });
      animation.pause();
      this.#held.set(element, { animation, transform });
    } else {
      (held.animation.effect as KeyframeEffect).setKeyframes(keyframes);
      held.transform = transform;
    }
  }

  /** Returns every element to its inline style. */
  release(): void {
    for (const { animation } of this.#held.values()) animation.cancel();
    this.#held.clear();
  }
}
