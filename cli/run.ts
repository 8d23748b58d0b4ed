// `ferrisdb DIR COMMAND ...`, or a prompt where there is no command.
//
//     ferrisdb --cluster ADDRESS ...     a cluster in place of a folder
//     ferrisdb serve DIR ...             a server of one

import { statSync } from 'node:fs';
import { FerrisError } from '../package/node.ts';
import { call, DONE, explain } from './call.ts';
import { clusterIn } from './cluster-words.ts';
import { COMMANDS } from './commands.ts';
import { prompt } from './prompt.ts';
import { Session } from './session.ts';

/** Runs the command to its end, and resolves with its exit code; see call.ts. */
export async function run(words: readonly string[]): Promise<number> {
  const [directory = 'help', ...rest] = words;
  let session = new Session(directory);
  try {
    const cluster = await clusterIn(words);
    if (cluster !== undefined) {
      session = cluster.session;
      return cluster.rest.length === 0 ? await prompt(session) : await call(session, cluster.rest);
    }
    const facts = statSync(directory, { throwIfNoEntry: false });
    if (directory === 'serve' && !facts) {
      const { serveCommand } = await import('./serve.ts');
      await serveCommand().parseAsync(rest, { from: 'user' });
      return DONE;
    }
    if (directory.startsWith('-')) return await call(session, words);
    if (directory === 'help' && !facts) return await call(session, ['help', ...rest]);
    if (COMMANDS.includes(directory) && !facts) throw wrongWayRound(`${directory} ...`);
    if (facts?.isFile() && rest[0] !== 'dump') throw wrongWayRound(`COMMAND ${directory}`);
    return rest.length === 0 ? await prompt(session) : await call(session, rest);
  } catch (error) {
    return explain(error);
  } finally {
    await session.close();
  }
}

function wrongWayRound(words: string): FerrisError {
  const message = `the folder of the database comes first: ferrisdb DIR ${words}`;
  return new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}
