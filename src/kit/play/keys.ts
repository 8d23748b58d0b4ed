// The keyboard shortcuts shared by all figures:
//
//     Space                play or pause
//     Left, Right          previous or next step
//     Shift + Left, Right  previous or next event
//     Home, End            start or end of the run
//     Up, Down             another playback control (together they are one tab stop)

export type PlayerKey =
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
