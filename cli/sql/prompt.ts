// The SQL prompt.
//
//     sql> SELECT name
//     ...> FROM customers;

import { createInterface } from 'node:readline/promises';
import { Splitter } from '../../engine/sql/transfer/splitter.ts';
import { printFailure } from '../failure.ts';
import { HISTORY_LINES, readHistory, remember } from '../history.ts';
import type { Session } from '../session.ts';
import { tell, warn } from '../terminal.ts';
import { Shell, type ShellFlags } from './shell.ts';

const HISTORY_SUFFIX = '_sql';

export async function sqlPrompt(session: Session, flags: ShellFlags): Promise<void> {
  // A new database is created by the first write.
  if (session.exists) await (session.mayWrite ? session.writing() : session.reading());
  const shell = new Shell(session, { ...flags, confirms: true, isScript: false });
  const splitter = new Splitter();
  const lines = createInterface({
    input: process.stdin,
    output: process.stdout,
    terminal: true,
    history: readHistory(HISTORY_SUFFIX).toReversed(),
    historySize: HISTORY_LINES,
  });
  // The input can end while its last statement is still running.
  let isOpen = true;
  lines.once('close', () => {
    isOpen = false;
  });
  function showPrompt(): void {
    const ready = shell.isInTransaction ? 'sql*> ' : 'sql> ';
    lines.setPrompt(splitter.isInStatement ? '...> ' : ready);
    if (isOpen) lines.prompt();
  }
  // Ctrl+C discards an incomplete statement. At an empty prompt, it exits.
  lines.on('SIGINT', () => {
    if (!splitter.isInStatement && lines.line === '') return lines.close();
    splitter.finish();
    lines.write(null, { ctrl: true, name: 'e' });
    lines.write(null, { ctrl: true, name: 'u' });
    showPrompt();
  });

  tell(`${session.state}. End statements with ";". ".help" lists the commands, Ctrl+D exits.`);
  showPrompt();
  for await (const line of lines) {
    if (line.trim() !== '') remember(line, HISTORY_SUFFIX);
    const isWord = !splitter.isInStatement && /^\s*(exit|quit|help)\s*;?\s*$/i.test(line);
    // Outside raw mode, Ctrl+C is a signal, which ends even a statement that never yields.
    if (isOpen) process.stdin.setRawMode?.(false);
    try {
      const text = isWord ? `.${line.trim().toLowerCase()}` : `${line}\n`;
      for (const piece of splitter.push(text)) await shell.run(piece);
    } catch (error) {
      printFailure(error, flags.json === true);
    }
    if (shell.hasQuit) break;
    if (isOpen) process.stdin.setRawMode?.(true);
    showPrompt();
  }
  lines.close();
  if (splitter.isInStatement) warn('the last statement had no semicolon and was not run');
  if (shell.isInTransaction) warn('the input ended before COMMIT; the transaction was discarded');
}
