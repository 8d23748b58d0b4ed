// The condition of the network: which links are cut, and how the others treat a message.

export interface Conditions {
  /** The range of the usual latency. The minimum defaults to 1 ms. */
  readonly latencyMsMin?: number;
  readonly latencyMsMax: number;
  readonly lossPercent: number;
  readonly duplicatePercent: number;
  /** The share of messages that take up to `delayMsMax`. Duplicates take that long too. */
  readonly delayPercent: number;
  readonly delayMsMax: number;
}

export const HEALTHY: Conditions = {
  latencyMsMax: 10,
  lossPercent: 0,
  duplicatePercent: 0,
  delayPercent: 0,
  delayMsMax: 0,
};

/** Exceeds every node ID, so that a link is identified by one number. */
const IDS_MAX = 1024;

export class Links {
  conditions = HEALTHY;
  readonly #servers: readonly number[];
  readonly #cut = new Set<number>();

  constructor(servers: readonly number[]) {
    this.#servers = servers;
  }

  isCut(from: number, to: number): boolean {
    return this.#cut.has(from * IDS_MAX + to);
  }

  /** Cuts one direction of a link. Either end may be a client. */
  cut(from: number, to: number): void {
    this.#cut.add(from * IDS_MAX + to);
  }

  /** Restores one direction of a link. */
  restore(from: number, to: number): void {
    this.#cut.delete(from * IDS_MAX + to);
  }

  /** Cuts a group of servers off from the other servers. Clients can still reach all of them. */
  partition(group: readonly number[]): void {
    for (const outside of this.#servers.filter((id) => !group.includes(id)))
      for (const inside of group) {
        this.cut(inside, outside);
        this.cut(outside, inside);
      }
  }

  /** Restores every link. */
  heal(): void {
    this.#cut.clear();
  }
}
