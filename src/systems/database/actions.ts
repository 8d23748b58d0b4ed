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
  type ExternalCall,
  FORMS,
  fromJsonRequest,
  isLinkWord,
  type ProgramCall,
  toJsonRequest,
} from '../../kit/engine.ts';
import {
  actionParser,
  boolean,
  type Guard,
  integer,
  listOf,
  oneOf,
} from '../../kit/play/action-schema.ts';
import { letterOf } from '../../kit/text/nodes.ts';
import { parseRaftAction, type RaftAction, raftLabel } from '../raft/actions.ts';

/** These figures do not load the SQL layer. */
type RunCall = Exclude<ProgramCall, { run: 'sql' }>;
type Command = RunCall | AdminCall | ExternalCall;

export type DatabaseAction = (
  | Exclude<RaftAction, { do: 'put' | 'get' | 'tell' | 'command' }>
  | { readonly do: 'command'; readonly node: number; readonly command: Command }
  /** Cuts or restores the link between two nodes. */
  | { readonly do: 'link'; readonly between: readonly [number, number]; readonly isCut: boolean }
  /** Sets the workload's transactions per second. 0 stops it. */
  | { readonly do: 'load'; readonly perSecond: number }
) &
  Pick<RaftAction, 'forTicks' | 'events'>;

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
const isText = (value: unknown): boolean => typeof value === 'string';
const isWhole = integer();
const hasWhole = (names: string[]) => (value: unknown) =>
  names.every((name) => isWhole(Object(value)[name]));

const doctor = { doctor: isAccount, doctors: isCount };
const RUNS: { readonly [T in RunCall['run']]: Checks<OfRun<T>> } = {
  open: { accounts: isCount, amount: isAmount },
  transfer: { from: isAccount, to: isAccount, amount: isWhole },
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
  split: { at: isText },
  move: { key: isText, from: isNode, to: isNode },
  leave: { key: isWord, from: isNode },
  coordinate: { nodes: (value) => Array.isArray(value) && value.length > 0 && value.every(isNode) },
  remove: { node: isNode },
  drain: { node: isNode, isWanted: boolean },
  path: { path: oneOf(COMMIT_PATHS) },
  retain: { retention: (one) => one === undefined || hasWhole(['bytesMax', 'ageMsMax'])(one) },
};
/** The fields of requests, except those that hold bytes. A coordinator checks a commit's batch. */
const REQUEST_FIELDS: Checks<Fields> = {
  id: Number.isSafeInteger,
  node: isNode,
  hold: isWhole,
  limit: integer(1),
  waitMs: isWhole,
  readVersion: isWhole,
  reverse: boolean,
  form: oneOf(FORMS),
  moment: hasWhole(['version', 'timeMs']),
  after: hasWhole(['log', 'version', 'index', 'timeMs']),
  stamps: listOf(isWhole, Number.POSITIVE_INFINITY),
  openEnded: listOf(isWhole, Number.POSITIVE_INFINITY),
  call: (value) => 'admin' in (parseCommand(value) ?? {}),
};

/** Validates untrusted input as an action. */
export function parseDatabaseAction(given: unknown): DatabaseAction | undefined {
  if (typeof given !== 'object' || given === null) return undefined;
  const own = parseOwn(given as Fields);
  // For a database-specific action, a placeholder verb lets the cluster parser read the timing.
  const action = parseRaftAction(own ? { ...given, do: 'heal' } : given);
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
  const { run, admin, ask } = Object(given) as Fields;
  if (ask !== undefined) return parseRequest(given as ExternalCall);
  const [head, table] = run === undefined ? [{ admin }, ADMIN] : [{ run }, RUNS];
  const parse = actionParser(table as never);
  const { do: name, ...fields } = parse({ ...Object(given), do: run ?? admin }) ?? {};
  return name === undefined ? undefined : ({ ...head, ...fields } as Command);
}

/** Decodes and encodes a request, which checks its type and its bytes, and drops unknown fields. */
function parseRequest(given: ExternalCall): ExternalCall | undefined {
  if (given.ask === 'forget')
    return isWhole(given.id) ? { ask: given.ask, id: given.id } : undefined;
  try {
    const request = fromJsonRequest(given);
    const call = request && { ...toJsonRequest(request), id: given.id };
    const fields = Object.entries(call ?? {});
    return fields.every(([name, one]) => REQUEST_FIELDS[name]?.(one) ?? true) ? call : undefined;
  } catch {
    return undefined;
  }
}

/** Returns a short label for an action's button and branch. */
export function databaseLabel(action: DatabaseAction): string {
  if (action.do === 'load')
    return action.perSecond === 0 ? 'No load' : `${action.perSecond} transactions per second`;
  if (action.do === 'link')
    return `${action.isCut ? 'Cut' : 'Restore'} ${action.between.map(letterOf).join(' – ')}`;
  if (action.do !== 'command') return raftLabel(action);
  const { command } = action;
  if ('ask' in command)
    return command.ask === 'inspect' ? 'Read /system' : `Request: ${command.ask}`;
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
