// What people type at a cluster in the console, checked: each refusal says what to type instead.

import { whatIs } from '../api/encoding.ts';
import { FerrisError } from '../base/errors.ts';
import { type NodeId, TICKS_PER_MS } from '../env/program.ts';
import { parseWorldAction, SURVIVALS, type Survival, type WorldAction } from '../sim/actions.ts';
import type { NodeView } from '../sim/world.ts';
import { parseCall } from '../teaching/raft-kv/calls.ts';
import { isLinkWord } from './share-link.ts';

/** So much time may go by in one call. */
export const RUN_MS_MAX = 60_000;
/** An hour takes seconds, and keeps the page waiting. */
const ACT_MS_MAX = 3_600_000;
const NODES_MAX = 7;

/** How many servers a cluster has. @throws FERRIS_INVALID_ARGUMENT */
export function checkNodes(nodes: unknown): number {
  if (Number.isInteger(nodes) && (nodes as number) >= 1 && (nodes as number) <= NODES_MAX)
    return nodes as number;
  throw invalid(`a cluster here has 1 to ${NODES_MAX} nodes, not ${shown(nodes)}`);
}

/** @throws FERRIS_INVALID_ARGUMENT */
export function checkSeed(seed: unknown): number {
  if (Number.isSafeInteger(seed) && (seed as number) >= 0) return seed as number;
  throw invalid(`a seed is a whole number from 0 up, not ${shown(seed)}`);
}

/** A server that there is. @throws FERRIS_INVALID_ARGUMENT */
export function checkServer(servers: readonly NodeId[], node: unknown): NodeId {
  if (servers.includes(node as NodeId)) return node as NodeId;
  if (node === 0) throw invalid('nobody leads, so there is no server 0; let time go by: run(1000)');
  throw invalid(`there is no server ${shown(node)}; there are ${servers.join(', ')}`);
}

/** Groups for a partition; one alone is parted from all others. @throws FERRIS_INVALID_ARGUMENT */
export function checkGroups(
  servers: readonly NodeId[],
  groups: readonly (readonly NodeId[])[],
): readonly (readonly NodeId[])[] {
  if (groups.length === 0 || !groups.every(Array.isArray))
    throw invalid('partition takes groups of servers: partition([1, 2], [3, 4, 5])');
  const named = groups.flat().map((node) => checkServer(servers, node));
  const twice = named.find((node, index) => named.indexOf(node) !== index);
  if (twice !== undefined) throw invalid(`server ${twice} is named twice; it can be in one group`);
  return groups.length > 1 ? groups : [...groups, servers.filter((id) => !named.includes(id))];
}

/** Milliseconds that may go by at once. @throws FERRIS_INVALID_ARGUMENT */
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

/** Text, which is all that the servers here keep. @throws FERRIS_INVALID_ARGUMENT */
export function checkText(what: keyof typeof EXAMPLES, given: unknown): string {
  if (typeof given === 'string') return given;
  throw invalid(`a ${what} is text here, as in ${EXAMPLES[what]}, not ${whatIs(given)}`);
}

/** A client that hears. @throws FERRIS_INVALID_ARGUMENT */
export function checkClient({ id, state }: NodeView): void {
  if (state === 'up') return;
  const verb = state === 'down' ? 'restart' : 'resume';
  throw invalid(`the client is ${state}; act({ do: '${verb}', node: ${id} }) lets it go on`);
}

/** Something done that the figure at the end of a link can do again. @throws FERRIS_TOO_LARGE */
export function checkLinked({ key = '', value = '', ticks = 0 }: Linked): void {
  const bad = [key, value].find((word) => !isLinkWord(word));
  if (bad !== undefined)
    throw tooLarge(`keys and values of up to 32 plain characters, and not ${shown(bad)}`);
  if (ticks > RUN_MS_MAX * TICKS_PER_MS) throw tooLarge(`runs of ${RUN_MS_MAX} ms, and no longer`);
}

interface Linked {
  readonly key?: string;
  readonly value?: string;
  readonly ticks?: number;
}

function tooLarge(holds: string): FerrisError {
  return new FerrisError('FERRIS_TOO_LARGE', `a link holds ${holds}`);
}

/** What a disk keeps when the power goes. @throws FERRIS_INVALID_ARGUMENT */
export function checkSurvival(given: unknown): Survival | undefined {
  if (given === undefined || SURVIVALS.includes(given as Survival)) return given as Survival;
  throw invalid(`a disk keeps one of ${SURVIVALS.join(', ')}, not ${shown(given)}`);
}

/** An action that a world knows, on a node that it has. @throws FERRIS_INVALID_ARGUMENT */
export function checkAction(nodes: readonly NodeId[], given: unknown): WorldAction {
  const action = parseWorldAction(given);
  if (action === undefined) {
    const example = "{ do: 'clock', node: 1, ratePpm: 50000 }";
    throw invalid(`act takes an action such as ${example}; engine/sim/actions.ts has them all`);
  }
  if ('node' in action && !nodes.includes(action.node))
    throw invalid(`there is no node ${action.node}; there are ${nodes.join(', ')}`);
  if (action.do === 'command') parseCall(action.command);
  if (action.do === 'run') checkMs(action.ticks / TICKS_PER_MS, ACT_MS_MAX);
  return action;
}

/** Text in quotes, so that "3" is told from 3. */
function shown(given: unknown): string {
  if (typeof given === 'string') return JSON.stringify(given.slice(0, 40));
  return typeof given === 'number' ? String(given) : whatIs(given);
}

function invalid(message: string): FerrisError {
  return new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}
