// Recognizes the directories that belong to a server of a cluster.
//
//     DIR/server.json     the server's address and identity
//     DIR/coordinator/    its Raft log, if it has a coordinator
//     DIR/storage/        an ordinary store that holds its replicas

import { existsSync, realpathSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { isFerrisError } from '../engine/base/errors.ts';
import { readServerFile } from '../engine/drivers/tcp/server-file.ts';

export const SERVER_ROLES = ['coordinator', 'storage'] as const;

export interface ServerLocation {
  /** The directory that contains `server.json`. */
  readonly root: string;
  /** The subdirectory that the path names, or undefined if the path is `root`. */
  readonly role: (typeof SERVER_ROLES)[number] | undefined;
  /** Undefined if `server.json` is unreadable. */
  readonly address: string | undefined;
}

/** Returns undefined unless `path` is a server's directory or one of its two subdirectories. */
export function locateServer(path: string): ServerLocation | undefined {
  const server = serverAt(path);
  if (server !== undefined) return server;
  // The path may be "." or a symbolic link to the subdirectory, or the subdirectory may be a link.
  const spellings = [path, resolve(path), existsSync(path) ? realpathSync(path) : path];
  for (const spelling of spellings) {
    const role = SERVER_ROLES.find((name) => name === basename(spelling));
    const parent = role && serverAt(dirname(spelling));
    if (parent) return { ...parent, role };
  }
  return undefined;
}

function serverAt(root: string): ServerLocation | undefined {
  try {
    const facts = readServerFile(root);
    return facts && { root, role: undefined, address: facts.address };
  } catch (error) {
    if (!isFerrisError(error)) throw error;
    // The file is either damaged or another program's, because its name is a common one.
    const hasData = SERVER_ROLES.some((role) => existsSync(join(root, role)));
    return hasData ? { root, role: undefined, address: undefined } : undefined;
  }
}
