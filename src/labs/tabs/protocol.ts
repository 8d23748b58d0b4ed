// The messages between a page and its worker, and among the workers of all tabs.

import type { ErrorCode, RaftRole } from '../../kit/engine.ts';
import type { Bank } from './bank.ts';
import type { Departure } from './departures.ts';

/** The status that a tab broadcasts to the others several times a second. */
export interface TabStatus {
  readonly slot: number;
  /** The coordinator's Raft state. Absent in a standby tab, and until the coordinator starts. */
  readonly raft: { readonly role: RaftRole; readonly term: number } | undefined;
  /** The newest version that its storage server has applied. */
  readonly version: number;
  readonly copy: 'none' | 'is made' | 'whole';
  readonly isSeen: boolean;
}

/** A tab's status as another tab sees it. */
export interface TabView extends TabStatus {
  /** The time since its last status arrived. */
  readonly silentMs: number;
}

/** The status that the worker sends to its page several times a second. */
export interface Report {
  /** The slots of all open tabs, according to their locks. */
  readonly taken: readonly number[];
  readonly tabs: readonly TabView[];
  /** Absent until the first successful read. */
  readonly bank: Bank | undefined;
  /** The median request latency. */
  readonly usualMs: number;
  readonly departures: readonly Departure[];
}

export interface Failure {
  readonly code: ErrorCode | undefined;
  readonly message: string;
}
