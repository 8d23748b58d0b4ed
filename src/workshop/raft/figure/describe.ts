// Formats a replay as text, for terminals.

import type { Replay } from '../judge/replay.ts';

export function describeReplay({ events, say }: Replay, _code: string): string {
  return [...events.slice(-60).map((event) => JSON.stringify(event)), say].join('\n');
}
