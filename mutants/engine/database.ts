// Mutants of the distributed database. The first ones each remove a rule of the protocol, as the
// models do (engine/distributed/spec/README.md), and the rest are plausible coding mistakes.

import type { Mutant } from './mutant.ts';

export const bug = (
  name: string,
  why: string,
  ...edits: readonly (readonly [file: string, find: string, replace: string])[]
): Mutant => ({
  name,
  why,
  scenario: 'database',
  edits: edits.map(([file, find, replace]) => ({
    file: `engine/distributed/${file}`,
    find,
    replace,
  })),
});

export const DATABASE_MUTANTS: readonly Mutant[] = [
  bug(
    'a deposed leader gives versions',
    'a transaction that only reads misses what was acknowledged',
    [
      'coordinator/request-handler.ts',
      "raft.step(this.#nowTicks, { type: 'read', context });",
      'this.#beginnings.push({ from, request, index: 0 });',
    ],
  ),
  bug(
    'only keys that were found are checked',
    'phantoms',
    [
      'client/transaction.ts',
      'const scan = this.state.scan(span, reverse, limit, isTracked, spare);',
      'const scan = this.state.scan(span, reverse, limit, false, spare);',
    ],
    [
      'client/transaction.ts',
      'found.push(entry);',
      '{ found.push(entry); this.state.get([entry[0]]); }',
    ],
  ),
  bug(
    'no floor check',
    'what was written before the floor is forgotten, and no conflict any more',
    [
      'coordinator/state.ts',
      'if (reads.length > 0 && readVersion < this.floor)',
      'if (reads.length > 0 && readVersion < 0)',
    ],
  ),
  bug(
    'floor before session',
    'a request that is sent again is told "too old" of a commit that stands',
    [
      'coordinator/state.ts',
      'const session = this.sessions.get(id);',
      "if (record.reads.length > 0 && record.readVersion < this.floor) return answer('too old', version); const session = this.sessions.get(id);",
    ],
  ),
  bug('a session begins by itself', 'a late copy of a commit is made again', [
    'coordinator/state.ts',
    'const session = this.sessions.get(id);',
    'const session = this.sessions.get(id) ?? { request: 0, decision: undefined, usedMs: 0 };',
  ]),
  bug('no session', 'a request that is sent again is made again', [
    'coordinator/state.ts',
    'if (request === session.request) return session.decision;',
    '',
  ]),
  bug('no waiting', 'a server answers for a version that it has not applied', [
    'storage/reads.ts',
    'if (message.version > this.#parts.versions.applied)',
    'if (message.version < 0)',
  ]),
  bug('no floor for reads', 'a server answers for versions that it has forgotten', [
    'storage/versions.ts',
    'if (version < this.oldest.version) return undefined;',
    '',
  ]),
  bug('no map', 'a server that has left goes on answering, without what came since', [
    'storage/range-replicas.ts',
    'return until <= version && this.#checksMap;',
    'return false;',
  ]),
  bug('old data kept', 'a server that joins again has keys that were deleted meanwhile', [
    'storage/range-replicas.ts',
    'this.#put({ ...replica, start: span.end }, batch);\n    }\n    deleteUserRange(span, batch);',
    'this.#put({ ...replica, start: span.end }, batch);\n    }',
  ]),
  bug('a piece as of any version', 'changes made while it was on its way are lost', [
    'storage/replica-fetcher.ts',
    'for (const writes of since) applyWrites(writes, [part], batch);',
    '',
  ]),
  bug('an old claim counts', 'a later, emptier copy is taken for whole', [
    'coordinator/range-map.ts',
    'replica.joined !== record.joined',
    'replica.joined < 0',
  ]),
  bug('a copy is offered before it is durable', 'a crash leaves a hole where others count on it', [
    'storage/replica-fetcher.ts',
    '!this.#isClaiming && this.#host.isDurable(this.#writtenTo)',
    '!this.#isClaiming',
  ]),
  bug('the last copy may leave', 'a range is nowhere', [
    'coordinator/range-map.ts',
    '!hasReplica(range, record.server) || !canSpare(range, record.server)',
    '!hasReplica(range, record.server)',
  ]),
  bug('who joins isn’t counted', 'the log is cut before it has what it needs', [
    'coordinator/leader-tasks.ts',
    'for (const { replicas } of map.ranges) for (const { server } of replicas) ids.add(server);',
    'for (const { replicas } of map.ranges) for (const { server, serves } of replicas) if (serves) ids.add(server);',
  ]),
  bug('the log is cut before it is on the disks', 'a server that crashes can’t go on', [
    'storage/storage-server.ts',
    'durable: this.#durable,',
    'durable: this.applied,',
  ]),

  bug(
    'the conflict window is one version short',
    'the very next commit is never a conflict',
    [
      'coordinator/state.ts',
      'written.changeIn(span, readVersion);',
      'written.changeIn(span, readVersion + 1);',
    ],
    [
      'coordinator/state.ts',
      'written.versionOf(key) > readVersion)',
      'written.versionOf(key) > readVersion + 1)',
    ],
  ),
  bug('a snapshot without the ranges written', 'a restored coordinator decides otherwise', [
    'coordinator/snapshot.ts',
    'state.written = WrittenRanges.from(WRITTEN.read(reader));',
    'WRITTEN.read(reader);',
  ]),
  bug('a snapshot without sessions', 'a restored coordinator makes a request again', [
    'coordinator/snapshot.ts',
    'if (id !== ROSTER_SESSION) state.sessions.set(id, session);',
    'if (id !== ROSTER_SESSION) continue;',
  ]),
  bug('an answer when it is proposed', 'another leader cuts off what a client was told', [
    'coordinator/request-handler.ts',
    "else if (answer.type === 'proposed')",
    "else if (answer.type === 'proposed' && pending.from !== 0) this.#outbox.send(pending.from, { type: 'decided', request: pending.request, decision: { outcome: 'done', version: answer.index, key: EMPTY_BYTES } });\n    else if (answer.type === 'proposed')",
  ]),
  bug('a scan goes on at the wrong key', 'the first key of each next range is left out', [
    'client/range-read.ts',
    'const from = more && last !== undefined ? successor(last) : end;',
    'const from = more && last !== undefined ? successor(last) : end && successor(end);',
  ]),
  bug(
    'a piece of a copy is seen from before',
    'the newest version isn’t renewed after it was written',
    ['storage/storage-server.ts', 'this.#mark(this.applied, sequence);', ''],
  ),
  bug('the store forgets too early', 'versions that can still be read as of are compacted away', [
    'storage/storage-server.ts',
    'this.#store.keepAfter(sequence);',
    'this.#store.keepAfter(this.#store.lastSequence);',
  ]),
  bug('expiry by the wrong time', 'two readers of one version see different things', [
    'storage/reads.ts',
    'clock.ms = timeMs;',
    'clock.ms = timeMs + 300;',
  ]),
  bug('a range delete without an end stops at its start', 'what it deletes stays on the servers', [
    'storage/apply-writes.ts',
    'const end = openEnded.includes(index) ? undefined : bytes.subarray(valueAt, valueEnd);',
    'const end = bytes.subarray(keyAt, keyEnd);',
  ]),
  bug('a range delete is noted as one key', 'who read the others is no conflict', [
    'coordinator/state.ts',
    'if (kind === KIND_DELETE_RANGE) end = isOpen ? undefined : batch.subarray(valueAt, valueEnd);',
    '',
  ]),
  bug(
    'a commit goes only to who serves',
    'a copy that is being made misses what is written meanwhile',
    [
      'coordinator/range-map.ts',
      'for (const { server } of range.replicas) into.add(server);',
      'for (const { server, serves } of range.replicas) if (serves) into.add(server);',
    ],
  ),
  bug('a disk that forgot keeps its number', 'the map counts on a copy that isn’t there', [
    'storage/storage-server.ts',
    'if (isMissed) throw lostWrites();',
    '',
  ]),
  bug('a watch is asked for once', 'a change is never told when the server is gone', [
    'client/watch.ts',
    'const options = { timeoutTicks: RENEW_TICKS };',
    'const options = { timeoutTicks: Number.POSITIVE_INFINITY };',
  ]),
  bug('silence about versions for others', 'a reader waits for a version that never comes', [
    'coordinator/tail.ts',
    'return { entries, upTo: last };',
    'return { entries, upTo: entries.at(-1)?.version ?? version };',
  ]),
  bug(
    'a restarted server remembers too much',
    'its replicas claim versions that it can no longer read',
    [
      'storage/versions.ts',
      'this.#marks = [{ version, sequence, timeMs, atTicks: nowTicks }];',
      'this.#marks = [{ version: 0, sequence, timeMs, atTicks: nowTicks }];',
    ],
    [
      'storage/range-replicas.ts',
      'isComplete(replica) ? { ...replica, from: version } : replica',
      'replica',
    ],
  ),
  bug('a hold sees what is newest', 'a backup is of no version at all', [
    'storage/holds.ts',
    'return hold.snapshot.sequence;',
    'return Number.MAX_SAFE_INTEGER;',
  ]),
  bug('a hold isn’t kept through compactions', 'what was overwritten is missing in a backup', [
    'storage/holds.ts',
    'const snapshot = store.snapshot(sequence);',
    'const snapshot = store.snapshot(sequence); snapshot.release();',
  ]),
  bug('a value expires under a hold', 'it was alive in the version that is held', [
    'storage/storage-server.ts',
    'this.#clock.ms = Math.min(timeMs, this.#holds.oldestMs);',
    'this.#clock.ms = timeMs;',
  ]),
  bug('a hold of a copy that had left', 'what was written since is missing in a backup', [
    'storage/range-replicas.ts',
    'isComplete(replica) && !this.#wasRemoved(replica, version) && replica.from <= version',
    'isComplete(replica) && replica.from <= version',
  ]),
  bug('a hold of a copy that came later', 'what was overwritten or moved before is missing', [
    'storage/range-replicas.ts',
    'isComplete(replica) && !this.#wasRemoved(replica, version) && replica.from <= version',
    'isComplete(replica) && !this.#wasRemoved(replica, version)',
  ]),
  bug(
    'recovered replicas are not sorted',
    'the controller misses a load, and never splits the range',
    ['storage/range-replicas.ts', 'found.sort(', 'found.toSorted('],
  ),
  bug(
    'an unanswered attempt counts as rejected',
    'a committed transaction is reported as aborted',
    ['client/leader-request.ts', ' && this.#rejections === this.#attempts;', ';'],
  ),
];
