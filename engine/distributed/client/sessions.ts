// Client sessions, which let the coordinators apply a resent commit only once.
//
//     session 71   request 4 ── sent, resent ──> decided      one commit at a time per session,
//     session 93   request 1 ──> ...                          so a client has several sessions
//
// A new session is opened when all others are busy, up to a limit. The coordinators expire idle
// sessions, and the outcome of a commit in an expired session is unknown, so the client discards an
// idle session well before it expires.

import { TICKS_PER_MS } from '../../env/program.ts';
import type { Decision } from '../coordinator/state.ts';
import type { CommitRecord, LogRecord, SessionId } from '../records.ts';
import { ConcurrencyLimiter } from './concurrency-limiter.ts';
import type { ClientContext, Done } from './context.ts';
import type { LeaderDone } from './leader-request.ts';

/** A commit record without its session fields. */
export type CommitBody = Omit<CommitRecord, 'type' | 'session' | 'request'>;

interface SessionContext extends ClientContext {
  propose(record: LogRecord, done: LeaderDone<Decision>): void;
}

interface Session {
  readonly id: SessionId;
  requests: number;
  usedAtTicks: number;
}

/**
 * The limit on commits in flight. The coordinators sync commits that arrive together as a group.
 */
const COMMITS_IN_FLIGHT_MAX = 64;

export class Sessions {
  readonly #client: SessionContext;
  readonly #idleTicksMax: number;
  /** The sessions without a commit in flight. */
  #free: Session[] = [];
  readonly #limiter: ConcurrencyLimiter;
  readonly #counts = {
    transactionsCommitted: 0,
    transactionsConflicted: 0,
    transactionsTooOld: 0,
    transactionsUnknown: 0,
  };

  /** @param sessionMs the coordinators' session timeout */
  constructor(client: SessionContext, sessionMs: number) {
    this.#client = client;
    this.#limiter = new ConcurrencyLimiter(client, COMMITS_IN_FLIGHT_MAX);
    this.#idleTicksMax = (sessionMs / 2) * TICKS_PER_MS;
  }

  commit(body: CommitBody, done: Done<Decision | undefined>): void {
    const begin = (end: () => void) =>
      this.#inSession(body, (decision) => {
        done(decision);
        end();
      });
    this.#limiter.run(begin, () => done({ ...NO_EFFECT }));
  }

  get metrics() {
    return { ...this.#counts, commitsUnderWay: this.#limiter.inFlight };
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
      // A session is not reused after an unknown outcome, because a duplicate of this request may
      // still be queued ahead of the next one.
      if (isKnown) this.#free.push(session);
      this.#count(isKnown ? decision.outcome : undefined);
      done(isKnown ? decision : undefined);
    });
  }
}

/** The result of a commit that was never sent, or whose every attempt was rejected. */
const NO_EFFECT: Decision = { outcome: 'no effect', version: 0, key: new Uint8Array(0) };
