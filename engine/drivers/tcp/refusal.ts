// Explains to an operator why a directory may not act as a member, and what to do about it.

import { FerrisError } from '../../base/errors.ts';
import type { GateRefusal } from '../../distributed/identity/gate.ts';
import { type Hello, type Identity, ownEntry } from '../../distributed/identity/roster.ts';

const PROBLEMS: Record<GateRefusal['kind'], string> = {
  wiped: 'is new, but the cluster knows that node by another directory',
  stale: 'is an outdated copy: that node has since started from a newer one',
  foreign: 'belongs to another cluster',
  duplicate: 'is a copy of a server that is running',
  'missing log': 'has lost its Raft log',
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
  /** The address of another voter, if the directory knows of one. */
  readonly member: string | undefined;
  /** True if the directory has ever been admitted. */
  readonly hasRun: boolean;
  /** True if the server had been admitted and was running. */
  readonly wasRunning: boolean;
}

/** The error with which a refused server exits. */
export function refusalError({ kind, witness }: GateRefusal, server: RefusedServer): FerrisError {
  const { directory, node, wasRunning } = server;
  const problem = `cannot run ${directory} as node ${node}: the directory ${PROBLEMS[kind]}`;
  if (kind === 'duplicate' || (wasRunning && kind === 'stale')) {
    const remedy =
      kind === 'duplicate'
        ? 'run only one copy of a server; to rehearse a restore, use a backup'
        : `run only the newest copy of a server; this one may hold writes that the cluster lacks, which ${recoverCommand(directory)} saves`;
    return new FerrisError('FERRIS_LOCKED', `${problem}; ${remedy}`);
  }
  const remedy = remedyOf(kind, witness, server);
  return new FerrisError('FERRIS_INVALID_ARGUMENT', `${problem}; ${remedy}`);
}

function remedyOf(
  kind: GateRefusal['kind'],
  witness: Hello | undefined,
  server: RefusedServer,
): string {
  if (witness !== undefined && ownEntry(witness) === undefined)
    return 'the cluster has not been founded yet, so delete the directories of all its servers and start them again';
  if (kind === 'foreign' && witness !== undefined && !(server.node in witness.members))
    return `the other founders have formed an empty cluster without this server, so keep this directory and stop them; if their disks are not mounted, mount them and start all servers again; if they are lost, save the data with ${recoverCommand(server.directory)} and restore it into a new cluster`;
  if (kind === 'wiped' && server.member === undefined) {
    const writes = server.hasRun
      ? `; that cluster lacks any writes that this directory has accepted, which ${recoverCommand(server.directory)} saves`
      : '';
    return `a cluster that was founded at this address is still running${writes}; ${replacementRemedy({ ...server, member: 'RUNNING_SERVER' })}`;
  }
  return replacementRemedy(server);
}

export function replacementRemedy({
  directory,
  member,
  isCoordinator,
}: Pick<RefusedServer, 'directory' | 'member' | 'isCoordinator'>): string {
  const remedy = 'start the server with its current directory, or if that is lost';
  if (member === undefined)
    return `${remedy}, save the data with ${recoverCommand(directory)} and restore it into a new cluster`;
  const join = `ferrisdb serve NEW_DIR --listen ADDRESS --cluster ${member}`;
  const steps = isCoordinator
    ? `"${join} --coordinator", then make it a voter with the coordinate command`
    : `"${join}"`;
  return `${remedy}, join as a new server: ${steps}; if a majority of the voters is lost, stop all servers, run "ferrisdb recover" on the intact directories, and restore its output into a cluster with new directories`;
}

function recoverCommand(directory: string): string {
  return `"ferrisdb recover ${directory} --output FILE"`;
}
