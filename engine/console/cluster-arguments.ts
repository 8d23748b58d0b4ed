// Argument validation for the cluster consoles. Each error message shows what to type instead.

import { FerrisError } from '../base/errors.ts';
import { describeType } from '../base/options.ts';
import { type NodeId, TICKS_PER_MS } from '../env/program.ts';
import { parseWorldAction, SURVIVALS, type Survival, type WorldAction } from '../sim/actions.ts';
import { FIRST_CLIENT } from '../sim/cluster-world.ts';
import { FIRST_STORAGE } from '../sim/database/database-world.ts';
import type { NodeView } from '../sim/world.ts';
import { mapFields } from './map-fields.ts';
import { invalid } from './messages.ts';
import { isLinkWord } from './share-link.ts';

/** The most virtual time that one `run` call may simulate. */
export const RUN_MS_MAX = 60_000;
/** The limit for `act`. Simulating an hour blocks the page for several seconds. */
const ACT_MS_MAX = 3_600_000;
const CLIENT_LETTERS = 'kmnpqrstuvwxyz';

/** A node ID, or the name that figures show for it, such as `'A'` or `'S2'`. */
export type Server = NodeId | string;

/** The fields of a simulator action that hold node IDs. */
const NODE_FIELDS = ['node', 'peer', 'from', 'to', 'groups', 'between'];

/** Validates the number of servers in a cluster. @throws FERRIS_INVALID_ARGUMENT */
export function checkSize(option: string, size: number, min: number, max: number): void {
  if (Number.isInteger(size) && size >= min && size <= max) return;
  throw invalid(`${option} must be an integer from ${min} to ${max}, not ${shown(size)}`);
}

/** @throws FERRIS_INVALID_ARGUMENT */
export function checkSeed(seed: unknown): number {
  if (Number.isSafeInteger(seed) && (seed as number) >= 0) return seed as number;
  throw invalid(`seed must be a non-negative integer, not ${shown(seed)}`);
}

/** Returns a node's name in figures: A, B, C, or S1, S2 for storage servers, or k, m for clients. */
export function nameOf(node: NodeId): string {
  if (node < 1 || node >= FIRST_CLIENT) return CLIENT_LETTERS[node - FIRST_CLIENT] ?? String(node);
  return node < FIRST_STORAGE ? String.fromCharCode(64 + node) : `S${node - FIRST_STORAGE + 1}`;
}

/** Returns the node ID for a server's name, and any other string unchanged. */
export function nodeNamed(name: string): NodeId | string {
  for (let node = 1; node < FIRST_CLIENT; node++)
    if (nameOf(node) === name.toUpperCase()) return node;
  return name;
}

/** Keys the rows of a table by the names of their servers. */
export function byName<R extends { readonly node: NodeId }>(rows: readonly R[]): Record<string, R> {
  return Object.fromEntries(rows.map((row) => [nameOf(row.node), row]));
}

/** Returns the node ID of a server, given its ID or name. @throws FERRIS_INVALID_ARGUMENT */
export function checkServer(servers: readonly NodeId[], node: unknown): NodeId {
  const name = typeof node === 'string' ? node.toUpperCase() : undefined;
  const found = servers.find((id) => id === node || nameOf(id) === name);
  if (found !== undefined) return found;
  if (node === 0)
    throw invalid('there is no server 0, which means no leader; advance time with run(1000)');
  const names = servers.map((id) => `"${nameOf(id)}"`).join(', ');
  throw invalid(
    `there is no server ${shown(node)}; the servers are ${names}, or by node ID ${servers.join(', ')}`,
  );
}

/**
 * Validates the groups of a partition. A single group is separated from all other servers.
 * @throws FERRIS_INVALID_ARGUMENT
 */
export function checkGroups(
  servers: readonly NodeId[],
  given: readonly (readonly Server[])[],
): readonly (readonly NodeId[])[] {
  if (given.length === 0 || !given.every(Array.isArray))
    throw invalid('partition takes groups of servers: partition(["A"], ["B", "C"])');
  const groups = given.map((group) => group.map((node) => checkServer(servers, node)));
  const named = groups.flat();
  const twice = named.find((node, index) => named.indexOf(node) !== index);
  if (twice !== undefined)
    throw invalid(`server ${nameOf(twice)} is listed twice; a server can be in only one group`);
  return groups.length > 1 ? groups : [...groups, servers.filter((id) => !named.includes(id))];
}

/** Validates a duration to simulate, in milliseconds. @throws FERRIS_INVALID_ARGUMENT */
export function checkMs(given: unknown, max = RUN_MS_MAX): number {
  const ms = typeof given === 'string' && given.trim() !== '' ? Number(given) : given;
  if (typeof ms === 'number' && ms >= 0 && ms <= max) return ms;
  throw invalid(`run takes milliseconds, from 0 to ${max}, not ${shown(given)}`);
}

const EXAMPLES = {
  key: 'get("crab")',
  value: 'put("crab", "orange")',
  type: 'events("raft.vote")',
};

/** Validates a string, the only type that these servers store. @throws FERRIS_INVALID_ARGUMENT */
export function checkText(what: keyof typeof EXAMPLES, given: unknown): string {
  if (typeof given === 'string') return given;
  throw invalid(`a ${what} must be a string, as in ${EXAMPLES[what]}, not ${describeType(given)}`);
}

/** Validates that the client is running. @throws FERRIS_INVALID_ARGUMENT */
export function checkClient({ id, state }: NodeView): void {
  if (state === 'up') return;
  const verb = state === 'down' ? 'restart' : 'resume';
  throw invalid(
    `the client is ${state}; ${verb} it with act({ do: '${verb}', node: '${nameOf(id)}' })`,
  );
}

/** Validates that the figure behind a share link can replay an action. @throws FERRIS_TOO_LARGE */
export function checkLinked({ key = '', value = '', ticks = 0 }: LinkedAction): void {
  const bad = [key, value].find((word) => !isLinkWord(word));
  if (bad !== undefined)
    throw tooLarge(`keys and values of up to 32 printable characters, not ${shown(bad)}`);
  if (ticks > RUN_MS_MAX * TICKS_PER_MS) throw tooLarge(`runs of up to ${RUN_MS_MAX} ms`);
}

/** An action in the form that a share link's figure replays. */
export interface LinkedAction {
  readonly do: string;
  readonly client?: number;
  readonly forTicks?: number;
  readonly key?: string;
  readonly value?: string;
  readonly ticks?: number;
}

export function tooLarge(holds: string): FerrisError {
  return new FerrisError('FERRIS_TOO_LARGE', `a link can hold ${holds}`);
}

/** Validates the policy for unsynced data in a power cut. @throws FERRIS_INVALID_ARGUMENT */
export function checkSurvival(given: unknown): Survival | undefined {
  if (given === undefined || SURVIVALS.includes(given as Survival)) return given as Survival;
  throw invalid(`survive must be one of ${SURVIVALS.join(', ')}, not ${shown(given)}`);
}

/** Validates a simulator action and the node that it targets. @throws FERRIS_INVALID_ARGUMENT */
export function checkAction(nodes: readonly NodeId[], given: unknown): WorldAction {
  const servers = nodes.filter((id) => id < FIRST_CLIENT);
  const nodeOf = (name: string): NodeId =>
    nodes.find((id) => nameOf(id) === name) ?? checkServer(servers, name);
  const action = parseWorldAction(withNodeIds(given, nodeOf));
  if (action === undefined) {
    const example = "{ do: 'clock', node: 'A', ratePpm: 50000 }";
    throw invalid(
      `act takes an action such as ${example}; see engine/sim/actions.ts for the full list`,
    );
  }
  checkFieldsUsed(given as object, action);
  if ('node' in action && !nodes.includes(action.node))
    throw invalid(`there is no node ${action.node}; the nodes are ${nodes.join(', ')}`);
  if (action.do === 'run') checkMs(action.ticks / TICKS_PER_MS, ACT_MS_MAX);
  return action;
}

/** @throws FERRIS_INVALID_ARGUMENT if parsing an action has dropped one of its fields */
export function checkFieldsUsed(given: object, action: object): void {
  for (const [field, value] of Object.entries(given))
    if (value !== undefined && !(field in action))
      throw invalid(`this action has no field "${field}"; type act(${JSON.stringify(action)})`);
}

/** Replaces the server names in an unvalidated action with node IDs. */
export function withNodeIds(given: unknown, nodeOf: (name: string) => unknown): unknown {
  return mapFields(given, NODE_FIELDS, (one) => (typeof one === 'string' ? nodeOf(one) : one));
}

/** Formats an argument for a message. Strings are quoted to distinguish "3" from 3. */
function shown(given: unknown): string {
  if (typeof given === 'string') return JSON.stringify(given.slice(0, 40));
  return typeof given === 'number' ? String(given) : describeType(given);
}
