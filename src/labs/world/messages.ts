// Describes a single message: its fields, and the effect of its arrival.

import { peekMessage, type Recorded, text, type WorldEvent } from '../../kit/engine.ts';
import { actionsAt } from '../../kit/play/history.ts';
import type { PlayerOf } from '../../kit/play/player.svelte.ts';
import type { Caption } from '../../kit/text/caption.ts';
import { capitalize, plural } from '../../kit/text/format.ts';
import { isClient, letterOf } from '../../kit/text/nodes.ts';
import { sentence } from '../../kit/text/sentence.ts';
import { WAIT } from '../../systems/raft/moves.ts';
import type { MessageView } from '../../systems/raft/projection/network.ts';
import type { RaftScenario } from '../../systems/raft/scenario.ts';
import { short } from '../../systems/store/lsm/words.ts';

type RaftPlayer = PlayerOf<RaftScenario>;
type Field = readonly [name: string, value: string];

const TITLES: Readonly<Record<string, string>> = {
  'append-reply': 'append response',
  vote: 'vote request',
  'vote-reply': 'vote response',
  'pre-vote': 'pre-vote request',
  'pre-vote-reply': 'pre-vote response',
  reply: 'response',
};

/** The events that can follow an arrival, from the most significant to the least. */
const EFFECTS: readonly WorldEvent['type'][] = [
  'raft.truncate',
  'raft.reject',
  'raft.vote',
  'raft.role',
  'raft.append',
  'raft.commit',
  'raft.tally',
  'raft.read',
  'raft.progress',
  'raft.drop',
  'client.return',
  'raft.timer',
];

export function titleOf({ name, from, to }: MessageView): string {
  const nameOf = (id: number): string => (isClient(id) ? 'the client' : letterOf(id));
  return `${capitalize(TITLES[name] ?? name)} from ${nameOf(from)} to ${nameOf(to)}`;
}

/** Describes a delivery and its effect, which is among the events up to `end`, or else a loss. */
export function arrivalText(
  player: RaftPlayer,
  { event, index }: Recorded<WorldEvent>,
  end: number,
): Caption {
  const { messages } = player.stateAt(index).network;
  const message = event.type === 'net.deliver' && messages.find(({ id }) => id === event.message);
  if (!message) return player.captionAt(index + 1);
  const following = player.entries.slice(index + 1, end);
  const [effect] = EFFECTS.flatMap((type) => following.filter((one) => one.event.type === type));
  const description = effect ? player.captionAt(effect.index + 1) : 'No log, term or vote changes.';
  return sentence`${titleOf(message)}. ${description}`;
}

/** Decodes a message in flight. Events have only a summary, so a replay supplies the bytes. */
export function fieldsOf({ scenario, run }: RaftPlayer, message: MessageView): Field[] {
  const world = scenario.create({ seed: run.history.seed, trace() {}, stamp() {} });
  for (const action of actionsAt(run, message.entry + 1, WAIT, scenario.shorten).slice(0, -1))
    world.apply(action);
  const id = message.copyOf || message.id;
  const flight = world.simulator.inFlight().find((one) => one.message === id);
  const decoded = flight && peekMessage(flight.bytes);
  if (!decoded || decoded.type === 'request') return [['contents', message.note]];
  return Object.entries(decoded)
    .filter(([name]) => name !== 'type')
    .map(([name, value]) => [name, valueText(name, value)]);
}

function valueText(name: string, value: unknown): string {
  if (name === 'leader') return value ? letterOf(value as number) : 'unknown';
  if (value instanceof Uint8Array)
    return name === 'value' ? short(text(value)) : plural(value.length, 'byte');
  if (name === 'entries') {
    const [first, ...more] = value as { index: number }[];
    return first ? `${more.length + 1}, from index ${first.index}` : 'none';
  }
  return typeof value === 'object' ? JSON.stringify(value) : String(value);
}
