// The interfaces through which the console uses a page's figures. The site implements them, so the
// engine does not import the site.

import type { SystemKind } from '../../trace/systems.ts';

export type FindFigures = () => Promise<readonly PageFigure[]>;

/** A figure, whose scripts may not have loaded yet. */
export interface PageFigure {
  readonly id: string;
  /** The IDs of removed figures that also select it. */
  readonly formerIds?: readonly unknown[];
  readonly question: string;
  /** True for the one figure that is nearest to the middle of the window. */
  readonly isInView: boolean;
  /** Loads the figure if necessary. */
  connect(): Promise<FigureHandle>;
}

/** A disk, store or cluster of a figure. The page has its own copy of the engine's classes. */
export interface FigureSystem {
  readonly kind: SystemKind;
  readonly system: object;
  /** The index of the action that created it, or -1 if it existed before the first action. */
  readonly action: number;
  /** Set if the figure is still using it. Even a read of its stores could then change the run. */
  readonly isLive?: boolean;
  /** The virtual time of the event on display, in the middle of an action. */
  readonly shownTicks?: number | undefined;
}

/** A button or a setting. */
export interface FigureControl {
  readonly label: string;
  /** Another label that selects it. */
  readonly alias?: string | undefined;
  /** The reason that it cannot be used at this step. */
  readonly unavailable?: string | undefined;
  /** The action that it applies, if that is known. */
  readonly action?: object | undefined;
  press(): void;
}

/** Validates a field of an action. It has `values` if it accepts only those. */
export type FieldGuard = ((value: unknown) => boolean) & { readonly values?: readonly unknown[] };

/** The fields of each type of action. */
export type ActionFields = Readonly<Record<string, Readonly<Record<string, FieldGuard>>>>;

export interface FigureHandle {
  /** The position on display, such as `event 5 of 20`. */
  readonly position: string;
  readonly isPlaying: boolean;
  /** The sentence on display. */
  readonly caption: string;
  /** The data that the figure draws. */
  readonly state: unknown;
  /** Undefined if the figure has no table of its actions. */
  readonly fields: ActionFields | undefined;
  /** Valid actions, which serve as examples. */
  readonly samples: readonly object[];
  controls(): readonly FigureControl[];
  /** Returns a control that applies an action, or undefined if the action is invalid. */
  controlFor(given: unknown): FigureControl | undefined;
  /** Resolves when the last press has finished playing, or when playback cannot continue. */
  played(): Promise<void>;
  /** Pauses at a position, which is clamped to the run. */
  seek(cursor: number): Promise<void>;
  /** Does what Step or Back does, and resolves when that step is on display. */
  step(direction: 'forward' | 'back'): Promise<void>;
  /** Calls `read` with the figure's systems as they are at the position on display. */
  inspect<T>(read: (systems: readonly FigureSystem[]) => T): Promise<T>;
  /** Returns the URL of the position on display, or undefined if the run cannot be shared. */
  link(): string | undefined;
}
