// The keyboard shortcuts shared by all figures:
//
//     Space                play or pause
//     Left, Right          previous or next event
//     Shift + Left, Right  previous or next mark
//     Home, End            start or end of the run
//     Up, Down             another playback control (together they are one tab stop)

export type PlayerKey =
  | 'toggle'
  | 'back'
  | 'forward'
  | 'previousMark'
  | 'nextMark'
  | 'start'
  | 'end'
  | 'previousControl'
  | 'nextControl';

/** For `aria-keyshortcuts`. */
export const SHORTCUTS = {
  toggle: 'Space',
  back: 'ArrowLeft',
  forward: 'ArrowRight',
  previousMark: 'Shift+ArrowLeft',
  nextMark: 'Shift+ArrowRight',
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
  if (key === 'ArrowLeft') return 'previousMark';
  return key === 'ArrowRight' ? 'nextMark' : undefined;
}
