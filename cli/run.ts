// Dispatches on the first argument:
//
//     ferrisdb DIR [COMMAND]                   run a command, or a prompt, on an embedded database
//     ferrisdb --cluster ADDRESS [COMMAND]     the same, on a cluster
//     ferrisdb serve DIR                       run one server
//     ferrisdb cluster DIR                     run three servers on this machine
//     ferrisdb recover DIR... --output FILE    build a backup from the servers of a lost cluster
//     ferrisdb archive DIR                     inspect an archive
//
// A database directory may have any of these names. The second argument then tells the two apart.

import { statSync } from 'node:fs';
import { FerrisError } from '../engine/base/errors.ts';
import { emptyArgument } from './arguments.ts';
import { call, execute, explain } from './call.ts';
import { clusterIn } from './cluster-words.ts';
import { COMMANDS } from './commands.ts';
import { prompt } from './prompt.ts';
import { locateServer } from './server-directory.ts';
import { ServerSession } from './server-session.ts';
import type { Answer } from './session.ts';
import { Session } from './session.ts';
import { tell } from './terminal.ts';

/** The commands that take no database. Each is imported on demand, because it is slow to load. */
const STANDALONE = new Map(
  Object.entries({
    serve: async () => (await import('./serve.ts')).serveCommand(),
    cluster: async () => (await import('./local-cluster.ts')).localClusterCommand(),
    recover: async (answer: Answer) => (await import('./recover.ts')).recoverCommand(answer),
    archive: async (answer: Answer) => (await import('./archive-list.ts')).archiveCommand(answer),
  }),
);

/** Command names that existing scripts may use for a directory that does not exist yet. */
const UNRESERVED = [
  'archive',
  'cluster',
  'commit-path',
  'copy-rows',
  'load',
  'recover',
  'remove',
  'retain',
  'sql',
];

/** Runs the command and resolves with its exit code; see call.ts. */
export async function run(words: readonly string[]): Promise<number> {
  const [first = 'help', ...rest] = words;
  let session = new Session(first);
  try {
    const cluster = await clusterIn(words);
    if (cluster !== undefined) {
      session = cluster.session;
      return cluster.rest.length === 0 ? await prompt(session) : await call(session, cluster.rest);
    }
    if (first === '') throw emptyArgument('the directory name');
    if (first.startsWith('-')) return await call(session, words);

    const stats = statSync(first, { throwIfNoEntry: false });
    // A new database cannot be backed up, so `ferrisdb archive backup` names an archive.
    const mayBeNew =
      UNRESERVED.includes(first) && isCall(rest) && `${first} ${rest[0]}` !== 'archive backup';
    const mayBeDirectory = stats !== undefined || mayBeNew;
    const standalone = STANDALONE.get(first);
    if (standalone && !(mayBeDirectory && isCall(rest))) return await execute(standalone, rest);
    if (first === 'help' && !mayBeDirectory) {
      const topic = STANDALONE.get(rest[0] ?? '');
      return await (topic ? execute(topic, ['--help']) : call(session, ['help', ...rest]));
    }
    if (COMMANDS.includes(first) && !mayBeDirectory) throw wrongOrder(`${first} ...`);
    if (stats?.isFile() && rest[0] !== 'dump') throw wrongOrder(`COMMAND ${first}`);

    session = sessionOn(first);
    if (rest.length > 0) return await call(session, rest);
    if (standalone && !session.exists)
      tell(
        `"${first}" is taken as a directory name. For the command, see: ferrisdb ${first} --help`,
      );
    return await prompt(session);
  } catch (error) {
    return explain(error);
  } finally {
    await session.close();
  }
}

function sessionOn(directory: string): Session {
  const embedded = new Session(directory);
  const server = locateServer(directory);
  // An embedded database that shares its directory with a server stays usable.
  if (server === undefined || (server.role === undefined && embedded.exists)) return embedded;
  return new ServerSession(directory, server);
}

/** Reports whether these arguments can follow the name of a database directory. */
function isCall([first]: readonly string[]): boolean {
  return first === undefined || [...COMMANDS, 'help', '-V', '--version'].includes(first);
}

function wrongOrder(words: string): FerrisError {
  const message = `the database comes first: ferrisdb DIR ${words}, or ferrisdb --cluster ADDRESS ${words}`;
  return new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}
