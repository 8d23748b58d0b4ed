// The interface through which a page's text operates a figure (src/kit/cue/). Figure.svelte
// implements it.

import type { Moment } from '../play/moment.ts';
import type { AnyPlayer } from '../play/player.svelte.ts';
import type { Story } from '../play/story.svelte.ts';

export interface FigureView {
  /** Selects the moment's tab, and shows the moment or, after a press, plays its steps. */
  show(moment: Moment, isPressed: boolean): Promise<void> | void;
  /** Returns to the run that the figure showed before any cue. */
  leave(): void;
  /** Says that the figure has stopped following the text, and offers to resume, or stops saying so. */
  setPaused(onresume: (() => void) | undefined): void;
  /** Shows or removes the controls of a sheet. The elements have changed when this returns. */
  setSheet(sheet: Sheet | undefined): void;
}

export interface Sheet {
  readonly onclose: () => void;
  readonly previous?: SheetLink | undefined;
  readonly next?: SheetLink | undefined;
}

/** Another cue of the same figure. */
export interface SheetLink {
  readonly words: string;
  readonly onpress: () => void;
}

/** The root of a figure. It has these properties once it has hydrated. */
export interface FigureElement extends HTMLElement {
  ferrisFigure?: AnyPlayer;
  ferrisStory?: Story;
  ferrisView?: FigureView;
}
