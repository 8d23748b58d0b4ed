// A client's sessions: how a commit that is sent again is decided once.
//
//     session 71   request 4 ── sent, sent again ──> decided        one commit at a time
//     session 93   request 1 ──> ...                                so there are several
//
// A session is opened when all others are busy, up to a limit. One that was not used for long may be
// forgotten by the coordinator, and what that says of a commit nobody knows; so it is left behind before.

import { TICKS_PER_MS } from '../../env/program.ts';
import type { Decision } from '../coordinator/state.ts';
import type { CommitRecord, SessionId } from '../records.ts';
import { AtOnce } from './concurrency-limiter.ts';
import type { DatabaseClient, Done } from './database-client.ts';

/** What a transaction asks for. */
export type CommitBody = Omit<CommitRecord, 'type' | 'session' | 'request'>;

interface Session {
  readonly id: SessionId;
  requests: number;
  usedAtTicks: number;
}

/** Commits under way. The coordinators put those that come together into one sync. */
const AT_ONCE_MAX = 64;

export class Sessions {
  readonly #client: DatabaseClient;
  readonly #idleTicksMax: number;
  /** Those without a commit under way. */
  #free: Session[] = [];
  readonly #atOnce: AtOnce;
  readonly #counts = {
    transactionsCommitted: 0,
    transactionsConflicted: 0,
    transactionsTooOld: 0,
    transactionsUnknown: 0,
  };

  /** @param sessionMs as the coordinators have it */
  constructor(client: DatabaseClient, sessionMs: number) {
    this.#client = client;
    this.#atOnce = new AtOnce(client, AT_ONCE_MAX);
    this.#idleTicksMax = (sessionMs / 2) * TICKS_PER_MS;
  }

  commit(body: CommitBody, done: Done<Decision | undefined>): void {
    const begin = (end: () => void) =>
      this.#inSession(body, (decision) => {
        done(decision);
        end();
      });
    this.#atOnce.run(begin, () => done({ ...NO_EFFECT }));
  }

  get metrics() {
    return { ...this.#counts, commitsUnderWay: this.#atOnce.underWay };
  }

  #count(outcome: Decision['outcome'] | undefined): void {
    const counts = this.#counts;
    if (outcome === 'done') counts.transactionsCommitted++;
    else if (outcome === 'conflict') counts.transactionsConflicted++;
    else if (outcome === 'too old') counts.transactionsTooOld++;
    else if (outcome === undefined) counts.transactionsUnknown++;
  }

  #inSession(body: CommitBody, done: Done<Decision | undefined>): void {
    const { nowTicks } = this.#client;
    this.#free = this.#free.filter((one) => nowTicks - one.usedAtTicks < this.#idleTicksMax);
    const session = this.#free.pop();
    if (session !== undefined) {
      this.#commit(session, body, done);
      return;
    }
    this.#client.propose({ type: 'open' }, (opened) => {
      if (opened === undefined) done({ ...NO_EFFECT });
      else this.#commit({ id: opened.version, requests: 0, usedAtTicks: nowTicks }, body, done);
    });
  }

  #commit(session: Session, body: CommitBody, done: Done<Decision | undefined>): void {
    const request = ++session.requests;
    const record = { type: 'commit', session: session.id, request, ...body } as const;
    this.#client.propose(record, (decision, hadNoEffect) => {
      if (hadNoEffect) {
        done({ ...NO_EFFECT });
        return;
      }
      const isKnown = decision !== undefined && decision.outcome !== 'session expired';
      session.usedAtTicks = this.#client.nowTicks;
      // After an unknown outcome the next request of the session would be as good, but a copy of
      // this one may still be ahead of it in a queue.
      if (isKnown) this.#free.push(session);
      this.#count(isKnown ? decision.outcome : undefined);
      done(isKnown ? decision : undefined);
    });
  }
}

/** The result of a commit that was never sent, or whose every attempt was rejected. */
const NO_EFFECT: Decision = { outcome: 'no effect', version: 0, key: new Uint8Array(0) };
