// Scenario: one commit on an idle cluster. Its events are the commit's messages, with one message
// for each hop between two roles.

import {
  DATABASE_BEHAVIOR_VERSION,
  databaseWorld,
  FIRST_CLIENT,
  type WorldEvent,
} from '../../../kit/engine.ts';
import { actionParser, oneOf } from '../../../kit/play/action-schema.ts';
import type { Context, Scenario } from '../../../kit/play/scenario.ts';
import { grouped } from '../../../kit/ui/format.ts';
import { ms } from '../../../kit/worlds/time.ts';
import { LOAD } from './series.ts';

export const ROLES = [
  'client',
  'proxy',
  'log server',
  'leader',
  'follower',
  'storage server',
] as const;

type Role = (typeof ROLES)[number];
type Path = 'direct' | 'log-servers';
type Sent = Extract<WorldEvent, { type: 'net.send' }>;
/** A sentence describes its own hop, and the hops since the previous sentence. */
type Route = readonly (readonly [from: Role, to: Role, name: string, sentence?: string])[];

interface Commit {
  readonly do: 'commit';
  readonly path: Path;
}

interface Hop {
  readonly type: 'route.hop';
  readonly from: Role;
  readonly to: Role;
  readonly name: string;
  readonly sizeBytes: number;
}

const ROUTES: Record<Path, Route> = {
  direct: [
    ['client', 'leader', 'propose', 'The client sends the key and the value to the leader.'],
    ['leader', 'follower', 'append'],
    ['follower', 'leader', 'append-reply'],
    [
      'leader',
      'client',
      'decided',
      'The leader copies both to its followers, and responds once a majority has synced them.',
    ],
    [
      'leader',
      'storage server',
      'versions',
      'The leader also sends the value to each replica of its range.',
    ],
  ],
  'log-servers': [
    ['client', 'proxy', 'propose'],
    ['proxy', 'log server', 'store'],
    [
      'log server',
      'proxy',
      'stored',
      'The client sends its commit to a proxy, which waits until three log servers have synced the value.',
    ],
    ['proxy', 'leader', 'propose'],
    ['leader', 'follower', 'append'],
    [
      'follower',
      'leader',
      'append-reply',
      'The proxy sends the key to the leader, which replicates a log entry without the value.',
    ],
    ['leader', 'proxy', 'batch decided'],
    [
      'proxy',
      'client',
      'decided',
      'The entry has no conflict, so the transaction commits. The proxy relays the decision.',
    ],
    ['follower', 'storage server', 'feed'],
    ['storage server', 'log server', 'fetch'],
    [
      'log server',
      'storage server',
      'fetched',
      'Each replica learns of the commit from a follower, and fetches the value from a log server.',
    ],
  ],
};

/** Returns the messages that a cluster sends during one commit, largest first. */
function messagesOf(path: Path): Sent[] {
  const sent: Sent[] = [];
  const world = databaseWorld({
    seed: 1,
    storage: 6,
    coordinator: { balances: false, ...(path !== 'direct' && { commitPath: path }) },
    trace(event) {
      if (event.type === 'net.send') sent.push(event);
    },
  });
  const command = { run: 'put', key: 'a', value: 'x'.repeat(LOAD.valueBytes) };
  world.run(ms(800));
  // The first two commits let the client find its proxy, and the proxy register itself.
  for (const ticks of [ms(100), ms(100), ms(30)]) {
    sent.length = 0;
    world.act({ do: 'command', node: FIRST_CLIENT, command });
    world.run(ticks);
  }
  return sent.sort((a, b) => b.sizeBytes - a.sizeBytes);
}

/** Each press replays the whole history, so each path is simulated only once. */
const messages: Partial<Record<Path, Sent[]>> = {};

export const commitRoute: Scenario<Context<Hop>, Commit, readonly Hop[], Hop> = {
  id: 'commit-route',
  version: DATABASE_BEHAVIOR_VERSION,
  seed: 1,
  script: [{ do: 'commit', path: 'direct' }],
  create: (context) => context,
  apply({ trace }, { path }) {
    messages[path] ??= messagesOf(path);
    for (const [from, to, name] of ROUTES[path]) {
      const message = messages[path].find(
        (one) => one.name === name && (one.from === FIRST_CLIENT) === (from === 'client'),
      );
      if (!message) throw new Error(`The ${from} sent no “${name}” message.`);
      trace({ type: 'route.hop', from, to, name, sizeBytes: message.sizeBytes });
    }
  },
  initial: [],
  project: (hops, { event }) => (event.from === 'client' ? [event] : [...hops, event]),
  opening: [`A client is about to write a value of ${grouped(LOAD.valueBytes)} bytes.`],
  prompt: () => [
    'On the direct path, the leader sends or receives every copy of the value. Now commit through log servers.',
  ],
  narrate({ action, entries, after }) {
    const sizes = after
      .filter(({ from, to }) => from === 'leader' || to === 'leader')
      .map(({ sizeBytes }) => sizeBytes);
    return [
      ...ROUTES[action.path].map(
        ([from, , , caption], index) =>
          caption !== undefined && {
            caption,
            until: entries[index],
            focus: `role-${ROLES.indexOf(from)}`,
          },
      ),
      {
        caption: `The client waited for ${after.findIndex(({ to }) => to === 'client') + 1} messages in sequence. The leader’s largest message had ${grouped(Math.max(...sizes))} bytes.`,
        focus: `role-${ROLES.indexOf('leader')}`,
      },
    ];
  },
  caption: ({ event: { from, to, name, sizeBytes } }) => [
    `The ${from} sends `,
    { code: name },
    ` to the ${to} (${grouped(sizeBytes)} bytes).`,
  ],
  label: ({ path }) => (path === 'direct' ? 'Commit directly' : 'Commit through log servers'),
  buttons: () => [
    { action: { do: 'commit', path: 'log-servers' } },
    { action: { do: 'commit', path: 'direct' } },
  ],
  parse: actionParser<Commit>({ commit: { path: oneOf(['direct', 'log-servers']) } }),
};
