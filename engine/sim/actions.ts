// The actions that can be applied to a simulation, as plain JSON. A scenario, a seed and a list of
// actions define a run.
//
// 1. An action that does not apply (crashing a node that is down, dropping a message that has
//    arrived) is a no-op, so any random or shrunk list of actions is valid.
// 2. `parseWorldAction` validates everything, because its input may come from an untrusted link.

import type { NodeId } from '../env/program.ts';
import { DAMAGES, type Damage } from '../env/simulated/file-damage.ts';
import { RATE_PPM_MAX } from './clock.ts';
import type { NetworkOptions } from './link.ts';
import {
  isCount,
  isGroups,
  isInteger,
  isName,
  isNetworkOptions,
  isNode,
  isObject,
  isOneOf,
  isPositive,
  optional,
} from './validators.ts';

/** The unsynced data that survives a crash. `torn` keeps the first half of it in each file. */
export type Survival = 'chance' | 'nothing' | 'everything' | 'torn';
export const SURVIVALS: readonly Survival[] = ['chance', 'nothing', 'everything', 'torn'];

export type DiskFault =
  /** Each flush takes `syncTicks`; 0 restores the latency table. */
  | { readonly fault: 'slow'; readonly syncTicks: number }
  /** No flush completes until the fault `well`. */
  | { readonly fault: 'stuck' }
  /** Clears the faults `slow`, `stuck`, `full` and `lie`. */
  | { readonly fault: 'well' }
  /** Limits the capacity to the space currently in use. */
  | { readonly fault: 'full' }
  /** The next sync fails. */
  | { readonly fault: 'fail' }
  /** Syncs report success without persisting anything. */
  | { readonly fault: 'lie' }
  /**
   * Flips bit `place`, modulo the total size, of the durable bytes of all files in name order.
   * Files whose names start or end with `spares` are skipped. Ignored while the node is down.
   */
  | { readonly fault: 'decay'; readonly place: number; readonly spares: string }
  /** Saves a copy of the durable state for `older`. Ignored while the node is down. */
  | { readonly fault: 'copy' }
  /** Replaces the disk with an empty one, or with the saved copy. Only while its node is down. */
  | { readonly fault: 'empty' }
  | { readonly fault: 'older' }
  /** Replaces the disk with `DiskOptions.foreign`. Only while its node is down. */
  | { readonly fault: 'foreign' }
  /**
   * Damages one of the files whose names contain `among`. `place` selects the file and the bit, and
   * an older copy comes from `copy`. Only while the node is down.
   */
  | {
      readonly fault: 'damage';
      readonly damage: Damage;
      readonly among: string;
      readonly place: number;
    }
  | {
      readonly fault: 'rot';
      readonly file: string;
      readonly offset: number;
      readonly bit: number;
    };

export type WorldAction =
  /** Advances time, stopping early once the action has emitted `events` trace events. */
  | { readonly do: 'run'; readonly ticks: number; readonly events?: number }
  | { readonly do: 'command'; readonly node: NodeId; readonly command: unknown }
  /** Cuts a node's power, either now or during mutating disk call number `atCall` from now. */
  | {
      readonly do: 'crash';
      readonly node: NodeId;
      readonly survive?: Survival;
      readonly atCall?: number;
    }
  | { readonly do: 'restart'; readonly node: NodeId; readonly survive?: Survival }
  /** Tells a node that its connection to `peer` has closed. The hint need not be true. */
  | { readonly do: 'disconnect'; readonly node: NodeId; readonly peer: NodeId }
  | { readonly do: 'pause'; readonly node: NodeId }
  | { readonly do: 'resume'; readonly node: NodeId }
  | { readonly do: 'slow'; readonly node: NodeId; readonly stepTicks: number }
  | {
      readonly do: 'clock';
      readonly node: NodeId;
      readonly ratePpm?: number;
      readonly jumpTicks?: number;
      /** Steps the wall clock only; timers are not affected. */
      readonly wallStepTicks?: number;
    }
  /** Replaces the previous partition. With `flapTicks`, it toggles at that interval instead. */
  | {
      readonly do: 'partition';
      readonly groups: readonly (readonly NodeId[])[];
      readonly flapTicks?: number;
    }
  | {
      readonly do: 'sever';
      readonly from: NodeId;
      readonly to: NodeId;
      readonly flapTicks?: number;
    }
  | { readonly do: 'mend'; readonly from: NodeId; readonly to: NodeId }
  /** Reconnects all links and restores the initial network options. */
  | { readonly do: 'heal' }
  /** Changes the options of all links. Omitted options keep their values. */
  | { readonly do: 'network'; readonly options: NetworkOptions }
  | { readonly do: 'drop'; readonly message: number }
  | { readonly do: 'duplicate'; readonly message: number }
  | { readonly do: 'delay'; readonly message: number; readonly ticks: number }
  | { readonly do: 'corrupt'; readonly message: number; readonly bit: number }
  | ({ readonly do: 'disk'; readonly node: NodeId } & DiskFault);

type Fields = Readonly<Record<string, unknown>>;
type Verb = WorldAction['do'];
type Checks = { readonly [name: string]: (value: unknown) => boolean };

const node = { node: isNode };
const link = { from: isNode, to: isNode };
const message = { message: isPositive };
const flapTicks = optional(isPositive);
const survive = optional((value) => isOneOf(value, SURVIVALS));

/** The fields of each action. Parsing drops any other fields. */
const FIELDS: { readonly [V in Verb]: Checks } = {
  run: { ticks: isCount, events: optional(isPositive) },
  command: { ...node, command: () => true },
  crash: { ...node, survive, atCall: optional(isCount) },
  restart: { ...node, survive },
  disconnect: { ...node, peer: isNode },
  pause: node,
  resume: node,
  slow: { ...node, stepTicks: isCount },
  clock: {
    ...node,
    ratePpm: optional(isRate),
    jumpTicks: optional(isInteger),
    wallStepTicks: optional(isInteger),
  },
  partition: { groups: isGroups, flapTicks },
  sever: { ...link, flapTicks },
  mend: link,
  heal: {},
  network: { options: isNetworkOptions },
  drop: message,
  duplicate: message,
  delay: { ...message, ticks: isCount },
  corrupt: { ...message, bit: isCount },
  disk: { ...node, fault: (value) => isOneOf(value, Object.keys(FAULTS)) },
};

/** The additional fields of each disk fault. */
const FAULTS: { readonly [F in DiskFault['fault']]: Checks } = {
  slow: { syncTicks: isCount },
  stuck: {},
  well: {},
  full: {},
  fail: {},
  lie: {},
  decay: { place: isCount, spares: isName },
  copy: {},
  empty: {},
  older: {},
  foreign: {},
  damage: { damage: (value) => isOneOf(value, DAMAGES), among: isName, place: isCount },
  rot: {
    file: isName,
    offset: isCount,
    bit: (value) => isCount(value) && (value as number) < 8,
  },
};

/** Returns `value` as an action, or undefined if it is invalid. */
export function parseWorldAction(value: unknown): WorldAction | undefined {
  if (!isObject(value) || typeof value['do'] !== 'string') return undefined;
  if (!Object.hasOwn(FIELDS, value['do'])) return undefined;
  const verb = value['do'] as Verb;
  const fields = pick(value, FIELDS[verb]);
  if (fields === undefined) return undefined;
  const more = verb === 'disk' ? pick(value, FAULTS[fields['fault'] as DiskFault['fault']]) : {};
  return more && ({ do: verb, ...fields, ...more } as WorldAction);
}

/** Returns the fields named in `checks`, or undefined if any of them is invalid. */
function pick(value: Fields, checks: Checks): Fields | undefined {
  const picked: Record<string, unknown> = {};
  for (const [name, isValid] of Object.entries(checks)) {
    const field = Object.hasOwn(value, name) ? value[name] : undefined;
    if (!isValid(field)) return undefined;
    if (field !== undefined) picked[name] = field;
  }
  return picked;
}

function isRate(value: unknown): boolean {
  return isInteger(value) && Math.abs(value as number) <= RATE_PPM_MAX;
}
