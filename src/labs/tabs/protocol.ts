// What a page and its worker say to each other, and the workers of all tabs among themselves.

import type { ErrorCode, RaftRole } from '../../../engine/index.ts';
import type { Bank } from './bank.ts';
import type { Departure } from './departures.ts';

/** To the worker; the first one says which slot it has. */
export type Order =
  | { readonly slot: number; readonly isSeen: boolean }
  | { readonly isMoving: boolean }
  /** Whether the page can be seen. */
  | { readonly isSeen: boolean };

/** What a tab tells the others of itself, a few times a second. */
export interface News {
  readonly slot: number;
  /** Of its coordinator; absent in reserve, and until it has started. */
  readonly raft: { readonly role: RaftRole; readonly term: number } | undefined;
  /** The newest version that its storage server has applied. */
  readonly version: number;
  readonly copy: 'none' | 'is made' | 'whole';
  readonly isSeen: boolean;
}

/** A tab as another one knows it. */
export interface TabView extends News {
  /** Since it was heard. */
  readonly silentMs: number;
}

/** To the page, a few times a second. */
export interface Report {
  /** The slots of all open tabs, by their locks. */
  readonly taken: readonly number[];
  readonly tabs: readonly TabView[];
  /** Absent until the database has answered once. */
  readonly bank: Bank | undefined;
  /** How long the database takes to answer, as a rule. */
  readonly usualMs: number;
  readonly departures: readonly Departure[];
}

export interface Failure {
  readonly code: ErrorCode | undefined;
  readonly message: string;
}

export type Message = { readonly report: Report } | { readonly failed: Failure };
