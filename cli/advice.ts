// Advice on a cluster's membership: the notes of `status`, and the warnings of the commands that
// change the membership. Each names the command to run.
//
// A server has up to two roles, and `drain` and `remove` retire only its storage node. A voter is
// "leaving" if it is unreachable or its server is being drained; only `coordinate` replaces it.

import type { ClusterStatus, CommitPath } from '../engine/api/cluster/cluster-database.ts';
import { commitPathOf, hasProxies, isDrained, isRunning } from './status-fields.ts';
import { counted, shellQuoted } from './terminal.ts';

/** With three replicas of each range, more voters would not raise the fault tolerance. */
const USEFUL_VOTERS_MAX = 5;

export class Advice {
  readonly #status: ClusterStatus;
  readonly #secretFile: string | undefined;
  readonly #voters: readonly number[];
  /** The nodes on servers that are being retired. */
  readonly #retiring: readonly number[];

  /**
   * @param secretFile the argument of `--secret`, which the suggested commands repeat
   * @param target a storage server that is about to be drained or removed
   */
  constructor(status: ClusterStatus, secretFile: string | undefined, target?: number) {
    this.#status = status;
    this.#secretFile = secretFile;
    this.#voters = status.coordinators
      .filter(({ role }) => role !== 'learner')
      .map(({ node }) => node);
    this.#retiring = status.servers
      .filter((server) => server.isDraining || server.node === target)
      .flatMap(({ node }) => this.#colocated(node));
  }

  /** Returns the notes of `status` on the membership. */
  notes(): string[] {
    const notes = this.#voterNotes();
    const missing = this.#missingServers;
    if (missing > 0)
      notes.push(`Add ${counted(missing, 'storage server')} to reach the replication factor.`);
    for (const server of this.#status.servers) {
      const { node } = server;
      if (server.isDraining && isRunning(this.#status, server) && server.holdsBatches)
        notes.push(
          `Storage server ${node} holds commits that a replica has not persisted. Keep it running until it is drained.`,
        );
      if (!isDrained(server) || this.#voterWith(node) !== undefined) continue;
      const remove = this.#command(`remove ${node}`);
      notes.push(`Storage server ${node} is drained. Once it is stopped, run: ${remove}`);
    }
    return [...notes, ...this.#reservedNotes()];
  }

  beforeDrain(node: number): string[] {
    return new Advice(this.#status, this.#secretFile, node).#drainWarnings(node);
  }

  beforeRemove(node: number): string[] {
    return new Advice(this.#status, this.#secretFile, node).#voterWarnings(node);
  }

  beforeCoordinate(nodes: readonly number[]): string[] {
    // The leader rejects such a list, and explains why.
    if (this.#status.servers.some(({ node }) => nodes.includes(node))) return [];
    const warnings: string[] = [];
    const [before, after] = [this.#status.faultTolerance.servers, this.#toleranceWith(nodes)];
    const undo = `to restore the current voters, run: ${this.#coordinate(this.#voters)}`;
    if (after < before)
      warnings.push(`this reduces the fault tolerance from ${before} to ${after}; ${undo}`);
    else if (nodes.length < 3 && nodes.length < this.#voters.length)
      warnings.push(`with fewer than three voters, the loss of any one stops the cluster; ${undo}`);
    else if (nodes.length % 2 === 0)
      warnings.push(
        `${nodes.length} voters tolerate no more failures than ${nodes.length - 1}; use an odd number`,
      );
    for (const node of nodes.filter((node) => this.#retiring.includes(node)))
      warnings.push(
        `coordinator ${node} is on a server that is being drained; to replace it, ${this.#replacement()}`,
      );
    return warnings;
  }

  beforeCommitPath(path: CommitPath): string[] {
    if (!hasProxies(path) || hasProxies(commitPathOf(this.#status))) return [];
    const others = this.#workingServers.filter((node) => this.#voterWith(node) === undefined);
    const lacking = this.#status.replicationFactor - others.length;
    return [
      lacking > 0
        ? `the voters' servers will also be commit proxies, so this path may only add latency; add ${counted(lacking, 'server')} with: ${this.#serve}`
        : `all ranges will move to storage servers ${others.join(', ')}, which run no voter; check that they have the disk space`,
    ];
  }

  /** Explains why the storage servers of the voters are empty (PROTOCOL.md, rule 27). */
  #reservedNotes(): string[] {
    const { commitProxies = [] } = this.#status;
    const hasVoter = (node: number): boolean => this.#voterWith(node) !== undefined;
    const reserved = this.#workingServers.filter(hasVoter);
    if (commitProxies.length === 0 || commitProxies.some(hasVoter) || reserved.length === 0)
      return [];
    return [
      `This commit path moves all ranges off the voters' servers (storage ${reserved.join(', ')}), because the voters' CPUs limit write throughput.`,
    ];
  }

  /** The storage nodes that are running and are not being drained, in ascending order. */
  get #workingServers(): number[] {
    const working = this.#status.servers.filter(
      (server) => isRunning(this.#status, server) && !server.isDraining,
    );
    return working.map(({ node }) => node).sort((a, b) => a - b);
  }

  #drainWarnings(node: number): string[] {
    const server = this.#status.servers.find((other) => other.node === node);
    if (server === undefined) return [];
    const warnings = this.#voterWarnings(node);
    if (this.#missingServers > 0 && server.replicas > 0)
      warnings.push(
        `too few other storage servers are running, so ranges will be under-replicated without server ${node}; add ${counted(this.#missingServers, 'server')} with: ${this.#serve}`,
      );
    return warnings;
  }

  #voterWarnings(node: number): string[] {
    const voter = this.#voterWith(node);
    if (voter === undefined) return [];
    return [
      `the server of storage node ${node} also runs voter ${voter}, ${this.#effectOfStopping(voter)}; to replace the voter, ${this.#replacement()}`,
    ];
  }

  #effectOfStopping(voter: number): string {
    if (this.#isUnreachable(voter)) return 'which is down but still counts toward the majority';
    const before = this.#status.faultTolerance.servers;
    const after = this.#toleranceWith(this.#voters, voter);
    if (before === 0) return 'and stopping it may make the cluster unavailable';
    if (after === before) return 'which counts toward the majority even after it is stopped';
    return `and stopping it reduces the fault tolerance from ${before} to ${after}`;
  }

  #voterNotes(): string[] {
    const notes = this.#voters
      .filter((node) => this.#isLeaving(node))
      .map((node) =>
        this.#isUnreachable(node)
          ? `Voter ${node} is down, but still counts toward the majority. Restart its server, or replace it.`
          : `Voter ${node} is on a server that is being drained. Replace it before you stop that server.`,
      );
    if (notes.length > 0)
      return [...notes, `To replace ${notes.length > 1 ? 'them' : 'it'}, ${this.#replacement()}`];
    const voters = this.#bestVoters();
    if (voters.length > this.#voters.length)
      return [
        `To increase the number of voters to ${voters.length}, run: ${this.#coordinate(voters)}`,
      ];
    if (this.#voters.length < 3 && this.#available.length === 2)
      return [`A third voter is needed to tolerate a failure. Run: ${this.#serve} --coordinator`];
    return [];
  }

  /** Explains how to replace every leaving voter. */
  #replacement(): string {
    const voters = this.#bestVoters();
    const lacking = this.#voters.length - this.#available.length;
    if (lacking <= 0) return `run: ${this.#coordinate(voters)}`;
    const start = `start ${counted(lacking, 'server')} with "${this.#serve} --coordinator", and run the command that status then suggests`;
    if (voters.length < 3) return start;
    return `${start}; or, to continue with ${voters.length} voters, run: ${this.#coordinate(voters)}`;
  }

  /** The coordinators that could vote, starting with the current voters. */
  get #available(): number[] {
    const nonVoters = this.#status.nonVoters.map(({ node }) => node);
    return [...this.#voters, ...nonVoters].filter((node) => !this.#isLeaving(node));
  }

  /** Chooses an odd number of the available coordinators, or as many as vote now. */
  #bestVoters(): number[] {
    const available = this.#available;
    const useful = Math.min(available.length, USEFUL_VOTERS_MAX);
    const odd = useful % 2 === 1 ? useful : useful - 1;
    const current = available.length >= this.#voters.length ? this.#voters.length : 0;
    return available.slice(0, Math.max(odd, current));
  }

  /** Predicts the fault tolerance with these voters. The leader verifies that new ones respond. */
  #toleranceWith(nodes: readonly number[], stopped?: number): number {
    const { servers, faultTolerance } = this.#status;
    const stalled = servers.filter(({ health }) => health === 'stalled');
    const failed = [stopped, ...stalled.flatMap(({ node }) => this.#colocated(node))];
    const down = nodes.filter((node) => failed.includes(node) || this.#isUnreachable(node));
    const minority = Math.floor((nodes.length - 1) / 2);
    return Math.min(Math.max(0, minority - down.length), faultTolerance.replicas);
  }

  /** The number of storage servers to add. One that is down cannot take over from a drain. */
  get #missingServers(): number {
    const staying = this.#status.servers.filter(({ node }) => !this.#retiring.includes(node));
    const isDrainPending = this.#status.servers.some(
      (server) => this.#retiring.includes(server.node) && server.replicas > 0,
    );
    const usable = isDrainPending
      ? staying.filter((server) => isRunning(this.#status, server))
      : staying;
    return this.#status.replicationFactor - usable.length;
  }

  /** Returns the nodes on the same server as `node`, including itself. */
  #colocated(node: number): readonly number[] {
    return this.#status.processes.find(({ nodes }) => nodes.includes(node))?.nodes ?? [node];
  }

  #voterWith(storageNode: number): number | undefined {
    return this.#colocated(storageNode).find((node) => this.#voters.includes(node));
  }

  #isLeaving(coordinator: number): boolean {
    return this.#retiring.includes(coordinator) || this.#isUnreachable(coordinator);
  }

  #isUnreachable(coordinator: number): boolean {
    const { coordinators, nonVoters } = this.#status;
    return [...coordinators, ...nonVoters].some(
      ({ node, health }) => node === coordinator && health === 'unreachable',
    );
  }

  #coordinate(voters: readonly number[]): string {
    return this.#command(`coordinate ${voters.toSorted((a, b) => a - b)}`);
  }

  #command(words: string): string {
    return `ferrisdb ${this.#clusterOptions} ${words}`;
  }

  get #serve(): string {
    return `ferrisdb serve DIR --listen ADDRESS ${this.#clusterOptions}`;
  }

  /** Names a server that stays, because the one that the user named may be the one to stop. */
  get #clusterOptions(): string {
    const { addresses = {}, leader } = this.#status;
    const address = addresses[this.#available[0] ?? leader] ?? 'ADDRESS';
    const secret =
      this.#secretFile === undefined ? '' : ` --secret ${shellQuoted(this.#secretFile)}`;
    return `--cluster ${/^[\w.:-]+$/.test(address) ? address : shellQuoted(address)}${secret}`;
  }
}
