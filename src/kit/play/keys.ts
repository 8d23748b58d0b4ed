// The keyboard shortcuts shared by all figures:
//
//     Space                play or pause
//     Left, Right          previous or next step, which may begin the suggested action
//     Shift + Left, Right  previous or next event, or sample of a live run
//     Page Up, Page Down   previous or next step, in full screen (ui/full-screen.ts)
//     Home, End            start or end of the run
//     Up, Down             another playback control (together they are one tab stop)
//     Escape               close the share options or More

import type { Playback, Stepper } from './playback.svelte.ts';

type PlayerKey =
  | 'toggle'
  | 'back'
  | 'forward'
  | 'previousEvent'
  | 'nextEvent'
  | 'start'
  | 'end'
  | 'previousControl'
  | 'nextControl';

/** For `aria-keyshortcuts`. */
export const SHORTCUTS = {
  toggle: 'Space',
  back: 'ArrowLeft',
  forward: 'ArrowRight',
  previousEvent: 'Shift+ArrowLeft',
  nextEvent: 'Shift+ArrowRight',
} as const;

const PLAIN: Record<string, PlayerKey> = {
  ' ': 'toggle',
  ArrowLeft: 'back',
  ArrowRight: 'forward',
  Home: 'start',
  End: 'end',
  ArrowUp: 'previousControl',
  ArrowDown: 'nextControl',
};

interface Pressed {
  readonly key: string;
  readonly shiftKey: boolean;
  readonly ctrlKey: boolean;
  readonly altKey: boolean;
  readonly metaKey: boolean;
}

/** Maps a key press to a player command. Returns undefined to leave the key to the browser. */
export function playerKey({
  key,
  shiftKey,
  ctrlKey,
  altKey,
  metaKey,
}: Pressed): PlayerKey | undefined {
  if (ctrlKey || altKey || metaKey) return undefined;
  if (!shiftKey) return PLAIN[key];
  if (key === 'ArrowLeft') return 'previousEvent';
  return key === 'ArrowRight' ? 'nextEvent' : undefined;
}

const COMMANDS: Partial<Record<PlayerKey, (player: Playback, stepper: Stepper) => void>> = {
  toggle: (_, stepper) => stepper.toggle(),
  back: (_, stepper) => stepper.back(),
  forward: (_, stepper) => stepper.forward(),
  previousEvent: (player) => player.nudge(-1),
  nextEvent: (player) => player.nudge(1),
  start: (player) => player.seek(player.start),
  end: (player) => player.seek(player.length),
};

/** Performs the command of a key press, unless the focused element handles that key. */
export function controlByKey(player: Playback, stepper: Stepper, event: KeyboardEvent): void {
  const key = playerKey(event);
  const command = key && COMMANDS[key];
  if (event.defaultPrevented || !command || keepsKey(event.target as HTMLElement, key)) return;
  event.preventDefault();
  command(player, stepper);
}

/** Reports whether a key press closes a figure's panel. In full screen, Escape exits instead. */
export function closesPanel({ key, defaultPrevented }: KeyboardEvent): boolean {
  return key === 'Escape' && !defaultPrevented && !document.querySelector('[data-full-screen]');
}

/** Reports whether `target` handles the key itself: any key in a text field, Space on a button. */
function keepsKey(target: HTMLElement, key: PlayerKey): boolean {
  if (target.closest('select, textarea, input:not([type="range"]), [contenteditable]')) return true;
  return key === 'toggle' && target.closest('button, a, summary, [role="tab"]') !== null;
}
