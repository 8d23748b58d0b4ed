// Mutants that the scenarios of engine/sim/database/commit-scenarios.ts must catch.

import type { Mutant } from './mutant.ts';

function mutant(name: string, why: string, file: string, find: string, replace = ''): Mutant {
  const edits = [{ file: `engine/${file}`, find, replace }];
  return { name, why, scenario: 'database-slow-commits', edits };
}

export const COMMIT_MUTANTS: readonly Mutant[] = [
  mutant(
    'heartbeats wait behind a large append',
    'a commit that takes longer than an election timeout to send deposes the leader',
    'raft/replicate.ts',
    'core.sendUrgent(peer.id,',
    'core.send(peer.id,',
  ),
  mutant(
    'a large chunk in transit counts as lost',
    'the reply to a heartbeat that overtook a snapshot chunk causes the chunk to be resent',
    'raft/replicate.ts',
    'peer.recordOvertaking(leadership.round);',
  ),
  mutant(
    'a probe carries large entries',
    'the reply to a heartbeat ends the probe, and the entries are sent a second time',
    'raft/replicate.ts',
    'totalBytes(entries) > BLIND_RESEND_BYTES_MAX ? NO_ENTRIES : entries;',
    'entries;',
  ),
  mutant(
    'a large upload times out',
    'the client reports an unknown outcome while it is still sending the commit',
    'distributed/client/client-program.ts',
    'client.calls.progress(nowTicks, input.node);',
    '{}',
  ),
  mutant(
    'large replication is not reported to clients',
    'every commit that waits behind a large one ends with an unknown outcome',
    'distributed/coordinator/request-handler.ts',
    'if (this.#isReplicating) this.#acknowledgeProposals();',
  ),
  mutant(
    'a large commit is resent while it advances',
    'the second copy competes with the replication of the first',
    'distributed/client/leader-request.ts',
    'this.#resendAtTicks = nowTicks + Math.max(this.#backOffTicks, PROGRESS_TIMEOUTS * timeoutTicks);',
  ),
  mutant(
    'reads wait behind a large upload',
    'a client cannot get a read version until it has sent its commit',
    'distributed/client/leader-request.ts',
    'this.isUrgent = options?.sizeBytes === undefined;',
  ),
  mutant(
    'commits queued behind a large one time out',
    'a client fails the commits in its queue although the cluster is making progress',
    'distributed/client/concurrency-limiter.ts',
    'Math.max(next.sinceTicks, calls.progressAtTicks);',
    'next.sinceTicks;',
  ),
  mutant(
    'a large burst of small commits times out',
    'commits that wait for the link are resent, and end with an unknown outcome',
    'distributed/client/leader-request.ts',
    'if (isLate && this.#sizeBytes >= QUEUED_BYTES) calls.progress(nowTicks, from);',
  ),
  mutant(
    'a large pull times out',
    'a storage server discards each response before it is complete, and never catches up',
    'distributed/storage/storage-server.ts',
    'this.#client.calls.progress(this.#nowTicks, node);',
    '{}',
  ),
  mutant(
    'a server that receives a large pull is unreachable',
    'the leader replaces or evicts a healthy storage server',
    'distributed/coordinator/leader-tasks.ts',
    'if (last !== undefined) this.#reports.set(server, { ...last, atTicks: nowTicks });',
  ),
];
