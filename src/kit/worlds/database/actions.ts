// The actions of a distributed database figure: all simulator actions, client commands, and a
// background workload.
//
//     { do: 'command', node: 100, command: { run: 'transfer', from: 0, to: 2, amount: 5 } }
//     { do: 'command', node: 100, command: { admin: 'move', key: 'b', from: 11, to: 14 } }
//     { do: 'load', perSecond: 20 }          transfers between the accounts that were opened
//     { do: 'crash', node: 2, forTicks: 400_000 }
//
// `forTicks` and `events` are as in ../raft/actions.ts.

import {
  type AdminCall,
  COMMIT_PATHS,
  type InspectCall,
  isLinkWord,
  type ProgramCall,
} from '../../engine.ts';
import { boolean, type Guard, integer, listOf, oneOf } from '../../play/action-schema.ts';
import { letterOf } from '../nodes.ts';
import { type ClusterAction, clusterLabel, parseClusterAction } from '../raft/actions.ts';

/** These figures do not load the SQL layer. */
type RunCall = Exclude<ProgramCall, { run: 'sql' }>;
type Command = RunCall | AdminCall | InspectCall;

export type DatabaseAction = (
  | Exclude<ClusterAction, { do: 'put' | 'get' | 'tell' | 'command' }>
  | { readonly do: 'command'; readonly node: number; readonly command: Command }
  /** Cuts or restores the link between two nodes. */
  | { readonly do: 'link'; readonly between: readonly [number, number]; readonly isCut: boolean }
  /** Sets the workload's transactions per second. 0 stops it. */
  | { readonly do: 'load'; readonly perSecond: number }
) &
  Pick<ClusterAction, 'forTicks' | 'events'>;

/** Higher rates cannot be drawn legibly. */
const PER_SECOND_MAX = 1_000;
const ACCOUNTS_MAX = 64;
const AMOUNT_MAX = 1_000_000;

type Fields = Readonly<Record<string, unknown>>;
type Checks<T> = { readonly [K in keyof T]: (value: unknown) => boolean };
type OfRun<T> = Omit<Extract<ProgramCall, { run: T }>, 'run'>;
type OfAdmin<T> = Omit<Extract<AdminCall, { admin: T }>, 'admin'>;

const isAccount = integer(0, ACCOUNTS_MAX - 1);
const isCount = integer(0, ACCOUNTS_MAX);
const isAmount = integer(0, AMOUNT_MAX);
const isNode = integer(0, 0xffff);
const isWord = (value: unknown): value is string => typeof value === 'string' && isLinkWord(value);
const isWords = listOf(isWord, ACCOUNTS_MAX);
const isPairOf = (isValid: Guard<number>) => (value: unknown) =>
  listOf(isValid, 2)(value) && (value as number[]).length === 2;

const doctor = { doctor: isAccount, doctors: isCount };
const RUNS: { readonly [T in RunCall['run']]: Checks<OfRun<T>> } = {
  open: { accounts: isCount, amount: isAmount },
  transfer: { from: isAccount, to: isAccount, amount: isAmount },
  sum: { accounts: isCount },
  swap: { keys: isPairOf(isAccount) },
  append: { list: isAccount },
  leave: doctor,
  return: doctor,
  scratch: { seed: integer(0, 0xffffffff) },
  'put expiring': { key: isWord, ttlMs: isAmount },
  exists: { key: isWord },
  get: { key: isWord },
  delete: { key: isWord },
  put: { key: isWord, value: isWord },
  'put all': { keys: isWords, value: isWord },
};
const ADMIN: { readonly [T in AdminCall['admin']]: Checks<OfAdmin<T>> } = {
  split: { at: isWord },
  move: { key: isWord, from: isNode, to: isNode },
  leave: { key: isWord, from: isNode },
  coordinate: { nodes: (value) => Array.isArray(value) && value.length > 0 && value.every(isNode) },
  remove: { node: isNode },
  drain: { node: isNode, isWanted: boolean },
  path: { path: oneOf(COMMIT_PATHS) },
  retain: { retention: () => false }, // no figure accepts this action from a link
};

/** Validates untrusted input as an action. */
export function parseDatabaseAction(given: unknown): DatabaseAction | undefined {
  if (typeof given !== 'object' || given === null) return undefined;
  const own = parseOwn(given as Fields);
  // For a database-specific action, a placeholder verb lets the cluster parser read the timing.
  const action = parseClusterAction(own ? { ...given, do: 'heal' } : given);
  if (action === undefined) return undefined;
  if (own) return { ...own, ...action, do: own.do } as DatabaseAction;
  if (action.do === 'put' || action.do === 'get' || action.do === 'tell') return undefined;
  if (action.do !== 'command') return action;
  const command = parseCommand(action.command);
  return command && { ...action, command };
}

/** Parses the actions that only database figures have. */
function parseOwn({ do: verb, perSecond, between, isCut }: Fields) {
  if (verb === 'load' && integer(0, PER_SECOND_MAX)(perSecond)) return { do: verb, perSecond };
  if (verb !== 'link' || typeof isCut !== 'boolean') return undefined;
  return isPairOf(isNode)(between) ? { do: verb, between, isCut } : undefined;
}

function parseCommand(given: unknown): Command | undefined {
  if (typeof given !== 'object' || given === null) return undefined;
  const { run, admin, ask } = given as Fields;
  if (ask === 'inspect') return pick(given as Fields, { ask }, { id: Number.isSafeInteger });
  if (isKeyOf(RUNS, run)) return pick(given as Fields, { run }, RUNS[run]);
  return isKeyOf(ADMIN, admin) ? pick(given as Fields, { admin }, ADMIN[admin]) : undefined;
}

function isKeyOf<T extends object>(table: T, name: unknown): name is keyof T {
  return typeof name === 'string' && Object.hasOwn(table, name);
}

/** Returns the fields listed in `checks`, if all of them are valid. */
function pick(given: Fields, head: Fields, checks: Readonly<Record<string, unknown>>) {
  const picked: Record<string, unknown> = { ...head };
  for (const [name, isValid] of Object.entries(checks)) {
    if (!(isValid as (value: unknown) => boolean)(given[name])) return undefined;
    picked[name] = given[name];
  }
  return picked as unknown as Command;
}

/** Returns a short label for an action's button and branch. */
export function databaseLabel(action: DatabaseAction): string {
  if (action.do === 'load')
    return action.perSecond === 0 ? 'No load' : `${action.perSecond} transactions per second`;
  if (action.do === 'link')
    return `${action.isCut ? 'Cut' : 'Restore'} ${action.between.map(letterOf).join(' – ')}`;
  if (action.do !== 'command') return clusterLabel(action);
  const { command } = action;
  if ('ask' in command) return 'Read /system';
  return 'run' in command ? runLabel(command) : adminLabel(command);
}

function runLabel(call: RunCall): string {
  switch (call.run) {
    case 'open':
      return `Open ${call.accounts} accounts`;
    case 'transfer':
      return `Transfer ${call.amount} from ${call.from} to ${call.to}`;
    case 'sum':
      return 'Sum the accounts';
    case 'swap':
      return `Swap ${call.keys.join(' and ')}`;
    case 'append':
      return `Append to list ${call.list}`;
    case 'leave':
    case 'return':
      return `Doctor ${call.doctor} ${call.run === 'leave' ? 'goes off call' : 'is on call'}`;
    case 'scratch':
      return 'Random changes';
    case 'put expiring':
      return `Put ${call.key} for ${call.ttlMs} ms`;
    case 'exists':
      return `Check ${call.key}`;
    case 'get':
    case 'delete':
      return `${call.run === 'get' ? 'Get' : 'Delete'} ${call.key}`;
    case 'put':
      return `Put ${call.key} = ${call.value}`;
    case 'put all':
      return `Put ${call.keys.length} keys`;
  }
}

function adminLabel(call: AdminCall): string {
  switch (call.admin) {
    case 'split':
      return `Split at ${call.at}`;
    case 'move':
      return `Move ${call.key} from ${letterOf(call.from)} to ${letterOf(call.to)}`;
    case 'leave':
      return `${letterOf(call.from)} gives up ${call.key}`;
    case 'coordinate':
      return `Coordinators: ${call.nodes.map(letterOf).join(', ')}`;
    case 'remove':
      return `Remove ${letterOf(call.node)}`;
    case 'path':
      return `Commit path: ${call.path}`;
    case 'retain':
      return call.retention ? 'Retain changes' : 'Discard the change log';
    case 'drain':
      return call.isWanted ? `Drain ${letterOf(call.node)}` : `Use ${letterOf(call.node)} again`;
  }
}
