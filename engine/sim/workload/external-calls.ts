// What a program outside of a simulation asks a client inside of it: the console, or a test. All of
// it is plain JSON, bytes as hexadecimal digits, so that it can be done again from a link.

import { fromHex } from '../../base/bytes.ts';
import { type AdminCall, administer } from '../../distributed/client/admin.ts';
import type { DatabaseClient } from '../../distributed/client/database-client.ts';
import type { Rejection } from '../../distributed/client/leader.ts';
import { statusOf } from '../../distributed/client/status.ts';
import { rethrow, runSteps } from '../../distributed/client/steps.ts';
import type { KeyWatch } from '../../distributed/client/watch.ts';
import type { EntryForm, Moment } from '../../distributed/messages.ts';
import type { NodeId } from '../../env/program.ts';
import { GuestHolds, type HoldCall } from './external-holds.ts';

interface Numbered {
  readonly id: number;
}

/** How the database is: client/status.ts. */
export type InspectCall = { readonly ask: 'inspect' } & Numbered;

export type GuestCall =
  | InspectCall
  | ({ readonly ask: 'administer'; readonly call: AdminCall } & Numbered)
  | ({ readonly ask: 'begin' } & Numbered)
  | ({
      readonly ask: 'read';
      readonly start: string;
      readonly end: string | null;
      readonly reverse: boolean;
      readonly limit: number;
      readonly moment: Moment;
      /** Default 'value'. */
      readonly form?: EntryForm;
      /** Under which number the moment is held, if it is. */
      readonly hold?: number;
    } & Numbered)
  | (HoldCall & Numbered)
  | ({
      readonly ask: 'commit';
      readonly readVersion: number;
      readonly reads: string;
      readonly touched: string;
      readonly stamps: readonly number[];
      readonly openEnded: readonly number[];
      readonly writes: string;
    } & Numbered)
  | ({
      readonly ask: 'watch';
      readonly key: string;
      readonly seen: string | null;
      readonly moment: Moment;
    } & Numbered)
  /** Nobody waits for the watch with this number any more. It has no answer. */
  | ({ readonly ask: 'forget' } & Numbered);

/** The result of a call that had no effect because a running leader kept rejecting it. */
export interface Rejected {
  readonly rejection: Rejection;
}

/** Does what is asked of a client. */
export class Guest {
  readonly #client: DatabaseClient;
  readonly #node: NodeId;
  /** How to end those that are still held, by the numbers of their calls. */
  readonly #watches = new Map<number, Pick<KeyWatch, 'cancel'>>();
  readonly #holds: GuestHolds;

  constructor(client: DatabaseClient, node: NodeId) {
    this.#client = client;
    this.#node = node;
    this.#holds = new GuestHolds(client);
  }

  /** `answer` gets what the client says, undefined when nobody has answered. */
  do(call: GuestCall, answer: (value: unknown) => void): void {
    const client = this.#client;
    switch (call.ask) {
      case 'begin':
        client.begin((moment) => answer(moment ?? this.#rejected()));
        break;
      case 'inspect':
        runSteps(statusOf(client, this.#node), answer, rethrow);
        break;
      case 'administer':
        runSteps(administer(client, call.call), answer, rethrow);
        break;
      case 'read': {
        const { reverse, limit, moment, form = 'value' } = call;
        const span = { start: fromHex(call.start), end: endOf(call.end) };
        client.read({ ...span, reverse, limit, form }, moment, answer, this.#holds.get(call.hold));
        break;
      }
      case 'hold':
      case 'hold later':
      case 'release':
        this.#holds.do(call, (result) => answer(result ?? this.#rejected()));
        break;
      case 'commit': {
        const { readVersion, stamps, openEnded } = call;
        const [reads, touched, writes] = [call.reads, call.touched, call.writes].map(fromHex);
        const body = { readVersion, stamps, openEnded };
        client.commit({ ...body, reads: reads!, touched: touched!, writes: writes! }, (decision) =>
          answer(decision?.outcome === 'no effect' ? (this.#rejected() ?? decision) : decision),
        );
        break;
      }
      case 'watch': {
        const { id, key, seen, moment } = call;
        const changed = () => {
          this.#watches.delete(id);
          answer('changed');
        };
        this.#watches.set(id, client.watch(fromHex(key), endOf(seen), moment, changed));
        break;
      }
      case 'forget':
        this.#watches.get(call.id)?.cancel();
        this.#watches.delete(call.id);
    }
  }

  #rejected(): Rejected | undefined {
    const { rejection } = this.#client.leader;
    return rejection && { rejection };
  }
}

function endOf(digits: string | null): Uint8Array | undefined {
  return digits === null ? undefined : fromHex(digits);
}
