// What RaftCluster.svelte draws. It is plain data that says nothing about its source, which may be
// the engine's Raft (view.ts) or the reader's own.

import type { MessageKind } from '../projection/network.ts';

export type Link = readonly [from: number, to: number];

export interface RaftView {
  readonly servers: readonly DrawnServer[];
  readonly clients: readonly DrawnClient[];
  readonly messages: readonly DrawnMessage[];
  /** The cut links, once for each direction. */
  readonly severed: readonly Link[];
}

export interface DrawnServer {
  readonly id: number;
  readonly name: string;
  /** Shown after the name. */
  readonly label?: string | undefined;
  readonly machine: 'off' | 'up' | 'paused' | 'down';
  readonly role: 'leader' | 'candidate' | 'follower' | 'learner';
  readonly term?: number | undefined;
  /** A few words below the term, such as `voted for C`. */
  readonly status?: string;
  /** Set while the term and the vote are not on disk yet. */
  readonly isVolatile?: boolean;
  readonly timer?: { readonly setAtTicks: number; readonly endsAtTicks: number } | undefined;
  /** A fault other than a crash, such as `slow disk`. */
  readonly warning?: string | undefined;
  /** The accessible name of a server that can be selected. */
  readonly description?: string;
}

export interface DrawnClient {
  readonly id: number;
  readonly name: string;
  readonly call: string;
  readonly stage: string;
  readonly tone?: 'success' | 'trouble' | undefined;
}

export interface DrawnMessage {
  readonly id: number;
  readonly from: number;
  readonly to: number;
  readonly kind: MessageKind;
  /** A message with an empty label is drawn as a dot, which is hollow for a response. */
  readonly label: string;
  readonly isReply?: boolean;
  readonly sentAtTicks: number;
  readonly arrivesAtTicks: number;
  /** The time at which the message is dropped and turns into a cross. */
  readonly lostAtTicks?: number | undefined;
  /** The accessible name of a message that can be selected. */
  readonly description?: string;
}

/** The time for which a dropped message stays visible. */
export const LOST_TICKS = 30_000;
