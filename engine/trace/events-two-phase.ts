// The trace events of two-phase commit. The recorder stamps each event with its node, which is a
// client, a coordinator or a participant.
//
// Accounts and transactions are identified by number, and `run` counts a coordinator's starts.

/** An account and its balance. */
export type Balance = readonly [account: number, amount: number];

export type RefusalReason = 'no such account' | 'account is locked' | 'not enough money';

/** The reason for a commit or abort decision. */
export type DecisionReason =
  'all have voted yes' | 'a participant has voted no' | 'a vote is missing';

interface TransferView {
  readonly from: number;
  readonly to: number;
  readonly amount: number;
}

export type TwoPhaseEvent =
  /** The client requested a transfer. */
  | ({ readonly type: 'two-phase.ask'; readonly request: number } & TransferView)
  /** The client learned the outcome, which is `unknown` after a timeout. */
  | {
      readonly type: 'two-phase.answer';
      readonly request: number;
      readonly outcome: 'committed' | 'aborted' | 'unknown';
    }
  /** The coordinator started. `committed` lists the commits that may be unacknowledged. */
  | {
      readonly type: 'two-phase.coordinate';
      readonly run: number;
      readonly committed: readonly number[];
    }
  /** The coordinator sent a prepare to all participants. */
  | ({
      readonly type: 'two-phase.begin';
      readonly transaction: number;
      readonly client: number;
      readonly request: number;
      readonly participants: readonly number[];
    } & TransferView)
  /** The coordinator decided. A commit decision is not durable yet. */
  | {
      readonly type: 'two-phase.decide';
      readonly transaction: number;
      readonly commit: boolean;
      readonly reason: DecisionReason;
    }
  /** The decision is durable on the coordinator's disk. This is the commit point. */
  | { readonly type: 'two-phase.commit'; readonly transaction: number }
  /** All participants have acknowledged the commit, so the coordinator can forget it. */
  | { readonly type: 'two-phase.end'; readonly transaction: number }
  /** A participant started. `inDoubt` lists its prepared transactions without a decision. */
  | {
      readonly type: 'two-phase.recover';
      readonly balances: readonly Balance[];
      readonly locked: readonly number[];
      readonly inDoubt: readonly number[];
    }
  /** A participant logged a prepare record and locked its accounts. */
  | {
      readonly type: 'two-phase.prepare';
      readonly transaction: number;
      readonly locked: readonly number[];
    }
  /** A participant voted. After a yes, it is in doubt until it receives the decision. */
  | {
      readonly type: 'two-phase.vote';
      readonly transaction: number;
      /** The reason for a no vote. */
      readonly refusal?: RefusalReason | undefined;
    }
  /** A participant in doubt asked for the decision. */
  | { readonly type: 'two-phase.inquire'; readonly transaction: number }
  /** A participant applied the decision and unlocked its accounts. */
  | {
      readonly type: 'two-phase.apply';
      readonly transaction: number;
      readonly commit: boolean;
      readonly balances: readonly Balance[];
      readonly locked: readonly number[];
    };
