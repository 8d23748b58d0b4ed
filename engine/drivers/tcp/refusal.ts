// Explains to an operator why a directory may not act as a member, and what to do about it.

import { FerrisError } from '../../base/errors.ts';
import type { GateRefusal } from '../../distributed/identity/gate.ts';
import { type Identity, ownEntry } from '../../distributed/identity/roster.ts';

const PROBLEMS: Record<GateRefusal['kind'], string> = {
  wiped: 'is new, but the cluster knows that node by another directory',
  stale: 'is an outdated copy: that node has since started from a newer one',
  foreign: 'belongs to another cluster',
  duplicate: 'is a copy of a server that is running',
};

/** The log message of the process that rejects a peer. */
export function describeRejection(kind: GateRefusal['kind'], { node }: Identity): string {
  if (node === undefined) return 'the client was connected to another cluster at this address';
  return `the directory of node ${node} ${PROBLEMS[kind]}`;
}

export interface RefusedServer {
  readonly directory: string;
  readonly node: number;
  readonly isCoordinator: boolean;
  /** The address of a server of the cluster, other than this one. */
  readonly member: string;
  /** True if the server had been admitted and was running. */
  readonly wasRunning: boolean;
}

/** The error with which a refused server exits. */
export function refusalError({ kind, witness }: GateRefusal, server: RefusedServer): FerrisError {
  const { directory, node, wasRunning } = server;
  const problem = `cannot run ${directory} as node ${node}: the directory ${PROBLEMS[kind]}`;
  if (kind === 'duplicate' || wasRunning) {
    const remedy = 'run only one copy of a server; to rehearse a restore, use a backup';
    return new FerrisError('FERRIS_LOCKED', `${problem}; ${remedy}`);
  }
  const remedy =
    ownEntry(witness) === undefined
      ? 'the cluster has not been founded yet, so delete the directories of all its servers and start them again'
      : replacementRemedy(server);
  return new FerrisError('FERRIS_INVALID_ARGUMENT', `${problem}; ${remedy}`);
}

export function replacementRemedy({
  member,
  isCoordinator,
}: Pick<RefusedServer, 'member' | 'isCoordinator'>): string {
  const join = `ferrisdb serve NEW_DIR --listen ADDRESS --cluster ${member}`;
  const steps = isCoordinator
    ? `"${join} --coordinator", then make it a voter with the coordinate command`
    : `"${join}"`;
  return `start the server with its current directory, or if that is lost, join as a new server: ${steps}`;
}
