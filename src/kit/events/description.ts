// A description is the sentence for one type of event. The reader sees it in the event list and
// when stepping through single events, and a narration can use it as the sentence of a step.
//
//     'store.obsolete': ({ file }) => sentence`${code(file)} is no longer needed, so it is deleted.`,

import type { WorldEvent } from '../engine.ts';
import type { CaptionSource } from '../text/caption.ts';

/** What a description knows besides its event. */
export interface EventContext<S = unknown> {
  /** The node that emitted the event, or 0 outside a cluster. */
  readonly node: number;
  /** The node's name. */
  readonly who: string;
  /** Returns a node's name, which is its letter unless the figure has its own names. */
  nodeName(node: number): string;
  readonly timeTicks: number;
  /** The figure's state after the event. The descriptions of engine events do not use it. */
  readonly state: S;
  /** Returns the latest earlier event of this type that matches. */
  findEarlier<T extends WorldEvent['type']>(
    type: T,
    matches: (event: WorldEventOf<T>, node: number) => boolean,
  ): WorldEventOf<T> | undefined;
}

export type WorldEventOf<T extends WorldEvent['type']> = Extract<WorldEvent, { type: T }>;

/** One description for each type in the union `E`. */
export type Descriptions<E extends { readonly type: string }, S = unknown> = {
  readonly [V in E as V['type']]: (event: V, context: EventContext<S>) => CaptionSource;
};

/** The descriptions of the engine's events whose types start with one of these prefixes. */
export type DescriptionsOf<Prefix extends string> = Descriptions<
  Extract<WorldEvent, { type: `${Prefix}.${string}` }>
>;
