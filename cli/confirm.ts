// Asks a yes-or-no question on the terminal.

import { createInterface, type Interface } from 'node:readline/promises';

/**
 * Returns true only for an explicit yes. Ctrl+C and Ctrl+D count as no.
 * @param prompt the interface that is already reading the terminal, if any
 */
export async function confirm(question: string, prompt: Interface | undefined): Promise<boolean> {
  const lines = prompt ?? createInterface({ input: process.stdin, output: process.stderr });
  const canceled = new AbortController();
  const cancel = (): void => canceled.abort();
  lines.once('close', cancel);
  try {
    const answer = await lines.question(`${question} [y/N] `, { signal: canceled.signal });
    return /^y(es)?$/i.test(answer.trim());
  } catch {
    return false;
  } finally {
    lines.off('close', cancel);
    if (prompt === undefined) lines.close();
  }
}
