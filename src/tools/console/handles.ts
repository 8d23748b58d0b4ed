// Connects the browser console to the two kinds of player.

import type { FigureControl, FigureHandle } from '../../kit/engine.ts';
import type { LivePlayer } from '../../kit/play/live-player.svelte.ts';
import type { AnyPlayer } from '../../kit/play/player.svelte.ts';
import type { AnyAction } from '../../kit/play/scenario.ts';
import { captionText } from '../../kit/text/caption.ts';
import { letterOf } from '../../kit/text/nodes.ts';
import { inspectAt } from './inspect-at.ts';
import { withIds, withNames } from './node-names.ts';

export interface ShownControl extends FigureControl {
  /** The `do` of its action, where its label differs from the scenario's. */
  readonly verb?: string | undefined;
}

/** The parts of a figure that only its elements have. */
export interface FigureView {
  /** The buttons and settings on display. */
  controls(): ShownControl[];
  readonly caption: string;
  /** False while the figure is hidden, because time then stands still. */
  readonly isVisible: boolean;
  /** Scrolls to the figure, unless it is in view. */
  reveal(): void;
  /** Reveals the figure, and acts as its Step or Back button. */
  step(direction: 'forward' | 'back'): void;
  /** Returns the share link with this fragment, if the figure has share links. */
  link(fragmentOf: (id: string) => string): string | undefined;
}

const EDITED = 'The console cannot read an edited engine. Press “Restore the original” first.';
const POLL_MS = 50;
const SECOND_TICKS = 1_000_000;

/** Also lets Svelte update the elements. */
const pause = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, POLL_MS));

export function handleOf(player: AnyPlayer, view: FigureView): FigureHandle {
  const nodeName = (node: number) => player.scenario.nodeName?.(node) ?? letterOf(node);
  return {
    get position() {
      return `event ${player.cursor} of ${player.length}${player.isEdited ? ', on an edited engine' : ''}`;
    },
    get isPlaying() {
      return player.playing;
    },
    get caption() {
      return captionText(player.caption);
    },
    get state() {
      return player.state;
    },
    get fields() {
      return player.scenario.fields;
    },
    get samples() {
      const actions = [
        ...player.buttons.map(({ action }) => action),
        ...player.run.history.actions,
      ];
      return actions.map((action) => withNames(action, nodeName));
    },
    controls() {
      const own = player.buttons.map(({ action, label }) => ({
        ...controlOf(player, view, action, label),
        action: withNames(action, nodeName),
      }));
      const shown = view.controls().map((control) => {
        const same = own.find(
          ({ label, action }) =>
            label === control.label || Reflect.get(action, 'do') === control.verb,
        );
        return { ...control, action: same?.action, alias: same?.label };
      });
      const hidden = own.filter(({ label }) => !shown.some(({ alias }) => alias === label));
      return [...shown, ...hidden];
    },
    controlFor(given) {
      const action =
        player.scenario.parse(given) ?? player.scenario.parse(withIds(given, nodeName));
      return action && controlOf(player, view, action);
    },
    async played() {
      do await pause();
      while ((player.isPlayingPress || player.isPreloading) && view.isVisible);
    },
    async seek(cursor) {
      player.seek(cursor);
      await pause();
    },
    async step(direction) {
      view.step(direction);
      do await pause();
      while ((player.isMoving || player.isPreloading) && view.isVisible);
    },
    async inspect(read) {
      if (player.isEdited) throw new Error(EDITED);
      return inspectAt(player.scenario, player.run, player.cursor, read);
    },
    link: () => (player.isEdited ? undefined : view.link((id) => player.share(id))),
  };
}

/** Connects to a player that has no elements, so its actions finish playing at once. */
export function detachedHandleOf(player: AnyPlayer, address: string): FigureHandle {
  const handle = handleOf(player, {
    controls: () => [],
    caption: '',
    isVisible: false,
    reveal() {},
    step: (direction) => player[direction](),
    link: (fragmentOf) => address + fragmentOf(player.scenario.id),
  });
  player.setVisible(false);
  handle.played = async () => player.seek(player.length);
  return handle;
}

function controlOf(
  player: AnyPlayer,
  view: FigureView,
  action: AnyAction,
  label = player.scenario.label(action),
): FigureControl {
  const json = JSON.stringify(action);
  const button = player.buttons.find((one) => JSON.stringify(one.action) === json);
  const press = (): void => {
    view.reveal();
    void player.act(action);
  };
  return { label, action, unavailable: button?.unavailable ?? player.ended, press };
}

/** A live run is too long to replay for every read, so the console reads the run itself. */
export async function liveHandleOf(player: LivePlayer, view: FigureView): Promise<FigureHandle> {
  const access = await player.source.access?.();
  return {
    get position() {
      return `${(player.frame.atTicks / SECOND_TICKS).toFixed(2)} s`;
    },
    get isPlaying() {
      return player.playing;
    },
    get caption() {
      return view.caption;
    },
    get state() {
      return player.frame;
    },
    fields: undefined,
    samples: [],
    controls: () => view.controls(),
    controlFor(given) {
      const action = access?.parse(withIds(given, letterOf));
      if (access === undefined || action === undefined) return undefined;
      const press = (): void => {
        view.reveal();
        void player.act(action as never);
      };
      return { label: access.label(action), action, press };
    },
    async played() {
      await player.settle();
      await pause();
    },
    async seek(cursor) {
      player.seek(Math.trunc(cursor));
      await player.settle();
      await pause();
    },
    async step(direction) {
      player[direction]();
      await player.settle();
      await pause();
    },
    async inspect(read) {
      await player.settle();
      const system = access?.simulator;
      return read(system ? [{ kind: 'cluster', system, action: -1, isLive: true }] : []);
    },
    link: () => access?.link(player.frame.atTicks),
  };
}
