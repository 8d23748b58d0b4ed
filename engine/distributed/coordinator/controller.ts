// The controller keeps three replicas of every range on healthy servers and balances their load.
//
//     a range has too few replicas, or one on a failed, draining or reserved server
//                                              -> another server joins the range
//     a range is too large or too busy         -> it is split where its load is halved
//     one server has far more load than another -> one of its ranges moves
//     two small neighbors on the same servers  -> they are merged
//
// The log validates every decision (range-map.ts), so a bad one only moves data unnecessarily. The
// controller is stateless and proposes one change at a time. A new leader has no load reports yet,
// and does not treat a missing report as an empty range or an idle server.

import { compareBytes } from '../../base/bytes.ts';
import { isBefore } from '../../lsm/key-span.ts';
import type { RangeLoad } from '../messages.ts';
import { type LogRecord, REMOVAL_NODE, type ServerId } from '../records.ts';
import { divideServers } from './assignments.ts';
import { hasFailed, liveReplicas, type Observation } from './health.ts';
import { hasReplica, isBeingCopied, type Range } from './range-map.ts';

export interface ControllerOptions {
  /** The number of replicas of each range. Default 3. */
  readonly replicationFactor: number;
  /** A server that sends nothing for this long is considered failed. Default 3 s. */
  readonly silentTicks: number;
  /** A larger range is split. Default 16 MiB. */
  readonly rangeBytesMax: number;
  /** A range with more reads and writes per second is split. Default 1,000. */
  readonly rangePerSecondMax: number;
  /** Whether ranges are split, merged and moved automatically by load. Default true. */
  readonly balances: boolean;
}

/** The number of ranges that may be copied concurrently. */
const MOVES_MAX = 2;
/** Neighbors are merged if this multiple of their combined load is below the limit. */
const MERGE_PART = 4;
/** A range moves if its server has this multiple of the load that the target would then have. */
const UNEVEN = 1.5;
/** Ranges are not moved off a server with a lower burden. */
const BURDEN_MIN = 0.5;
/** A smaller share of a server's traffic is easy to move, and hard to measure by sampling. */
const SPLIT_SHARE_MIN = 1 / 6;

/** Returns the next change to the range map, or undefined if none is needed. */
export function decide(view: Observation, options: ControllerOptions): LogRecord | undefined {
  const controller = new Controller(view, options);
  const needed = controller.abandon() ?? controller.dropSurplus() ?? controller.repair();
  if (needed !== undefined || !options.balances) return needed;
  // Heavy traffic always has a range to split, which must not keep new servers idle.
  const urgent = controller.isScaled ? controller.rebalance() : undefined;
  return urgent ?? controller.split() ?? controller.rebalance() ?? controller.merge();
}

class Controller {
  /** With a commit path, the map changes faster than the load reports, which arrive once a second. */
  readonly isScaled: boolean;
  readonly #view: Observation;
  readonly #options: ControllerOptions;
  readonly #ranges: readonly Range[];
  /** The servers that may hold replicas, each with its burden. */
  readonly #eligible = new Map<ServerId, number>();
  readonly #isBusy: boolean;

  constructor(view: Observation, options: ControllerOptions) {
    this.isScaled = view.state.commitPath !== undefined;
    this.#view = view;
    this.#options = options;
    this.#ranges = view.state.map.ranges;
    this.#isBusy = this.#ranges.filter(isBeingCopied).length >= MOVES_MAX;
    const { reserved } = divideServers(view, options);
    const planned = this.isScaled ? this.#plannedBurdens() : undefined;
    for (const [id, { node, isDraining }] of view.state.servers)
      if (node !== REMOVAL_NODE && !this.#hasFailed(id) && !isDraining && !reserved.includes(node))
        this.#eligible.set(id, planned === undefined ? this.#burdenOf(id) : (planned.get(id) ?? 0));
  }

  /** Cancels a join whose server has failed. */
  abandon(): LogRecord | undefined {
    for (const { start, changed, replicas } of this.#ranges) {
      const gone = replicas.find(({ serves, server }) => !serves && this.#hasFailed(server));
      if (gone !== undefined)
        return { type: 'leave', start, basedOn: changed, server: gone.server };
    }
    return undefined;
  }

  /** Drops the worst replica of a range that has too many. */
  dropSurplus(): LogRecord | undefined {
    for (const range of this.#ranges) {
      const { start, changed, replicas } = range;
      if (replicas.length <= this.#options.replicationFactor || isBeingCopied(range)) continue;
      const server = this.#worst(replicas.map((replica) => replica.server));
      return { type: 'leave', start, basedOn: changed, server };
    }
    return undefined;
  }

  /** Adds a missing replica or replaces an unwanted one, starting with the ranges most at risk. */
  repair(): LogRecord | undefined {
    if (this.#isBusy) return undefined;
    const byRisk = this.#ranges
      .map((range) => ({ range, live: liveReplicas(this.#view, range, this.#options.silentTicks) }))
      .sort((a, b) => a.live - b.live);
    for (const { range, live } of byRisk) {
      const { start, changed, replicas } = range;
      // A join without a source would occupy one of the few move slots indefinitely.
      if (isBeingCopied(range) || live === 0) continue;
      const servers = replicas.map(({ server }) => server);
      const failed = servers.find((id) => this.#hasFailed(id));
      const unwanted = failed ?? servers.find((id) => !this.#eligible.has(id)) ?? 0;
      if (replicas.length >= this.#options.replicationFactor && unwanted === 0) continue;
      const server = this.#idlestWithout(range);
      if (server === undefined) continue;
      const replaces = replicas.length >= this.#options.replicationFactor ? unwanted : 0;
      return { type: 'join', start, basedOn: changed, server, replaces };
    }
    return undefined;
  }

  split(): LogRecord | undefined {
    const { rangeBytesMax } = this.#options;
    const sharePerSecond = this.isScaled ? this.#busiestPerSecond() * SPLIT_SHARE_MIN : 0;
    const rangePerSecondMax = Math.max(this.#options.rangePerSecondMax, sharePerSecond);
    for (const range of this.#ranges) {
      if (isBeingCopied(range)) continue;
      const load = this.#loadOf(range);
      if (load === undefined) continue;
      const { bytes, middle, perSecond, busyMiddle } = load;
      const large = bytes > rangeBytesMax ? middle : undefined;
      const at = large ?? (perSecond > rangePerSecondMax ? busyMiddle : undefined);
      // A report from before the last split names a key that has left the range.
      if (at === undefined || (this.isScaled && !isBefore(at, range.end))) continue;
      return { type: 'split', at, basedOn: range.changed };
    }
    return undefined;
  }

  /** Moves a range from the busiest server to the idlest if that evens out their load. */
  rebalance(): LogRecord | undefined {
    const { reports } = this.#view;
    const isKnown = [...this.#eligible.keys()].every((id) => reports.get(id)?.loads !== undefined);
    if (this.#isBusy || !isKnown) return undefined;
    const byBurden = [...this.#eligible].sort(([, a], [, b]) => a - b);
    const idlest = byBurden[0];
    const busiest = byBurden.at(-1);
    if (idlest === undefined || busiest === undefined) return undefined;
    const [server, has] = idlest;
    const [replaces, had] = busiest;
    if (had < BURDEN_MIN) return undefined;
    for (const range of this.#ranges) {
      const servers = range.replicas.map((replica) => replica.server);
      if (!servers.includes(replaces) || servers.includes(server) || isBeingCopied(range)) continue;
      const load = this.#loadOf(range);
      const burden = load === undefined ? 0 : this.#burden(load);
      if (burden === 0 || had < (has + burden) * UNEVEN) continue;
      return { type: 'join', start: range.start, basedOn: range.changed, server, replaces };
    }
    return undefined;
  }

  merge(): LogRecord | undefined {
    const { rangeBytesMax, rangePerSecondMax } = this.#options;
    for (let i = 1; i < this.#ranges.length; i++) {
      const left = this.#ranges[i - 1] as Range;
      const right = this.#ranges[i] as Range;
      const a = this.#loadOf(left);
      const b = this.#loadOf(right);
      if (a === undefined || b === undefined) continue;
      const isSmall =
        (a.bytes + b.bytes) * MERGE_PART < rangeBytesMax &&
        (a.perSecond + b.perSecond) * MERGE_PART < rangePerSecondMax;
      if (!isSmall || !haveSameServers(left, right) || isBeingCopied(left) || isBeingCopied(right))
        continue;
      const leftBasedOn = left.changed;
      const rightBasedOn = right.changed;
      return { type: 'merge', at: right.start, leftBasedOn, rightBasedOn };
    }
    return undefined;
  }

  #hasFailed(server: ServerId): boolean {
    return hasFailed(this.#view, server, this.#options.silentTicks);
  }

  #busiestPerSecond(): number {
    const totalOf = (server: ServerId): number =>
      (this.#view.reports.get(server)?.loads ?? []).reduce((sum, load) => sum + load.perSecond, 0);
    return Math.max(0, ...[...this.#eligible.keys()].map(totalOf));
  }

  #burdenOf(server: ServerId): number {
    const loads = this.#view.reports.get(server)?.loads ?? [];
    return loads.reduce((sum, load) => sum + this.#burden(load), 0);
  }

  /** Returns each server's burden as it will be once the moves in progress have finished. */
  #plannedBurdens(): Map<ServerId, number> {
    const burdens = new Map<ServerId, number>();
    for (const range of this.#ranges) {
      const load = this.#loadOf(range);
      if (load === undefined) continue;
      for (const { server } of range.replicas)
        if (!range.replicas.some(({ replaces }) => replaces === server))
          burdens.set(server, (burdens.get(server) ?? 0) + this.#burden(load));
    }
    return burdens;
  }

  /** Combines size and traffic into one number; each contributes 1 at its limit. */
  #burden({ bytes, perSecond }: RangeLoad): number {
    const { rangeBytesMax, rangePerSecondMax } = this.#options;
    return bytes / rangeBytesMax + perSecond / rangePerSecondMax;
  }

  /** Returns the report of the busiest replica, ignoring the outdated reports of failed servers. */
  #loadOf({ start, replicas }: Range): RangeLoad | undefined {
    let most: RangeLoad | undefined;
    for (const { server } of replicas) {
      if (this.#hasFailed(server)) continue;
      const load = findLoad(this.#view.reports.get(server)?.loads ?? [], start);
      if (load === undefined) continue;
      if (most === undefined || this.#burden(load) > this.#burden(most)) most = load;
    }
    return most;
  }

  /** A server that has not reported to this leader may be down, so it gets no new replicas. */
  #idlestWithout(range: Range): ServerId | undefined {
    const { reports } = this.#view;
    const others = [...this.#eligible].filter(([id]) => reports.has(id) && !hasReplica(range, id));
    return others.sort(([, a], [, b]) => a - b)[0]?.[0];
  }

  /** Picks a failed or draining server, or else the busiest. */
  #worst(servers: readonly ServerId[]): ServerId {
    const weight = (server: ServerId) => this.#eligible.get(server) ?? Number.POSITIVE_INFINITY;
    return servers.reduce((worst, server) => (weight(server) > weight(worst) ? server : worst));
  }
}

/** A binary search, because every round looks up every range. */
function findLoad(loads: readonly RangeLoad[], start: Uint8Array): RangeLoad | undefined {
  let [low, high] = [0, loads.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    const order = compareBytes((loads[middle] as RangeLoad).start, start);
    if (order === 0) return loads[middle];
    if (order < 0) low = middle + 1;
    else high = middle;
  }
  return undefined;
}

function haveSameServers(a: Range, b: Range): boolean {
  const has = (server: ServerId) => b.replicas.some((replica) => replica.server === server);
  return a.replicas.length === b.replicas.length && a.replicas.every(({ server }) => has(server));
}
