// The history files of the prompts. Each prompt has its own, distinguished by a suffix.

import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';

export const HISTORY_LINES = 1000;

function historyFile(suffix: string): string {
  return (process.env.FERRISDB_HISTORY ?? join(homedir(), '.ferrisdb_history')) + suffix;
}

export function readHistory(suffix = ''): string[] {
  try {
    const lines = readFileSync(historyFile(suffix), 'utf8').split('\n').filter(Boolean);
    if (lines.length > 2 * HISTORY_LINES)
      writeFileSync(historyFile(suffix), `${lines.slice(-HISTORY_LINES).join('\n')}\n`);
    return lines.slice(-HISTORY_LINES);
  } catch {
    return [];
  }
}

/** Appends to the history file, which contains values and is readable only by its owner. */
export function remember(line: string, suffix = ''): void {
  try {
    appendFileSync(historyFile(suffix), `${line}\n`, { mode: 0o600 });
  } catch {
    // History is optional, and the home directory may be read-only.
  }
}
