// An upper bound on the simulator's speed: how fast it would run if server logic cost nothing.
//
// It records one second of a real run, and then repeats only the work that the protocol and formats
// require: the same number of steps, in empty programs; encoding, checksumming and decoding the
// same messages; and appending log records of the same sizes. Raft, state machines, stores,
// clients, timers and syncs are omitted, and each part runs alone with warm caches.

import { Random } from '../../engine/base/random.ts';
import type { Program } from '../../engine/env/program.ts';
import { FaultyFiles } from '../../engine/env/simulated/files-faulty.ts';
import { FRAME_BYTES, WAL_FORMAT } from '../../engine/lsm/wal/format.ts';
import { LogWriter } from '../../engine/lsm/wal/writer.ts';
import { STRETCHED_NETWORK } from '../../engine/sim/cluster-world.ts';
import { World, type WorldOptions } from '../../engine/sim/world.ts';
import type { AnyMessage, MessageCodec } from '../../engine/wire/message-codec.ts';
import { leastOf, secondsOf } from './timing.ts';

const NODES = [1, 2, 3, 4, 5];
const LOG_NAME = /\.(rft|wal)$/;
const ROUNDS = 25;
/** One virtual second is too short to time. */
const SECONDS_PER_ROUND = 20;

export type Watching = Pick<WorldOptions, 'trace' | 'stamp' | 'traceFiles' | 'onStep'>;

/** The work in one virtual second. */
export interface Traffic {
  readonly codec: MessageCodec<AnyMessage>;
  readonly steps: number;
  readonly messages: readonly Uint8Array[];
  /** Zero-filled payloads of the original sizes. */
  readonly records: readonly Uint8Array[];
}

/** For each part: its count per second, and the speed including it and all earlier parts. */
export type Floor = Record<
  'steps' | 'messages' | 'records',
  { readonly count: number; readonly timesRealTime: number }
>;

/** Records one second of a load, after a second in which its clients find the leader. */
export function trafficOf(
  codec: Traffic['codec'],
  begin: (watching: Watching) => World,
  runSecond: (world: World) => void,
): Traffic {
  const messages = new Map<number, Uint8Array>();
  const records: Uint8Array[] = [];
  let fromTicks: number | undefined;
  const world = begin({
    traceFiles: true,
    trace(event) {
      if (fromTicks !== undefined && event.type === 'file.append' && LOG_NAME.test(event.file))
        records.push(new Uint8Array(event.bytes.length - FRAME_BYTES));
    },
    onStep() {
      if (fromTicks === undefined) return;
      for (const { message, bytes, sentAtTicks } of world.inFlight())
        if (sentAtTicks >= fromTicks) messages.set(message, bytes);
    },
  });
  runSecond(world);
  fromTicks = world.nowTicks;
  const before = world.steps;
  runSecond(world);
  return { codec, steps: world.steps - before, messages: [...messages.values()], records };
}

export function floorOf({ codec, steps, messages, records }: Traffic): Floor {
  const stepping = secondsFor(idleWorld, (world) => {
    for (let i = 0; i < steps; i++) world.step();
  });
  const sending = secondsFor(
    () => messages,
    (all) => {
      for (const bytes of all) codec.encode(1, 2, codec.peek(bytes) as AnyMessage);
    },
  );
  const logging = secondsFor(emptyLog, (log) => {
    for (const payload of records) log.append(payload);
  });
  return {
    steps: { count: steps, timesRealTime: 1 / stepping },
    messages: { count: messages.length, timesRealTime: 1 / (stepping + sending) },
    records: { count: records.length, timesRealTime: 1 / (stepping + sending + logging) },
  };
}

/** Returns CPU seconds per virtual second. */
function secondsFor<T>(prepare: () => T, runSecond: (prepared: T) => void): number {
  const round = () => {
    const prepared = prepare();
    return secondsOf(() => {
      for (let i = 0; i < SECONDS_PER_ROUND; i++) runSecond(prepared);
    });
  };
  return leastOf(ROUNDS, round) / SECONDS_PER_ROUND;
}

/** A world whose programs only forward one message, which isolates the cost of a step. */
function idleWorld(): World {
  const bytes = new Uint8Array(100);
  const program: Program = ({ id }) => {
    const effects = { send: [{ to: (id % NODES.length) + 1, bytes }], wakeAtTicks: undefined };
    return { step: () => effects };
  };
  const nodes = NODES.map((id) => ({ id, program }));
  return new World({ seed: 7, nodes, network: STRETCHED_NETWORK });
}

function emptyLog(): LogWriter {
  const log = { format: WAL_FORMAT, fileName: '000001.wal', fileNumber: 1, createdMs: 0 };
  const files = new FaultyFiles({ random: new Random(7) });
  return LogWriter.create(files, { ...log, previousLog: 0, previousEndBytes: 0 });
}
