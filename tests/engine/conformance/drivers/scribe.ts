// The program that the driver conformance suite runs on every node. It executes commands and
// reports the inputs that it receives.

import type { NodeEffects, Program } from '../../../../engine/env/program.ts';
import { type File, text, utf8 } from '../../../../engine/index.ts';

/** What it may be told to do. */
export interface Order {
  /** Sends `length` bytes, each of them `fill`. */
  readonly to?: number;
  readonly length?: number;
  readonly fill?: number;
  readonly wakeAfterTicks?: number;
  /** Appends it to its log, and syncs that. */
  readonly write?: string;
  readonly fail?: string;
}

export type Told =
  /** It has started, and this is in its log. */
  | { readonly started: string }
  | { readonly from: number; readonly length: number; readonly fill: number | undefined }
  /** Woken so long after it was to be. */
  | { readonly wokenLateTicks: number }
  | { readonly did: Order }
  /** So much of its log is durable, name and all. */
  | { readonly durableBytes: number };

const NOTHING: NodeEffects = { send: [], wakeAtTicks: undefined };

export const scribe: Program = ({ files, trace }) => {
  const log: File = files.exists('log') ? files.open('log') : files.create('log');
  let wakeAtTicks: number | undefined;
  let told = 0;
  let toldBytes = -1;
  const tell = (answer: Told) => trace?.({ type: 'database.answer', id: ++told, answer });
  const tellDurable = () => {
    const { durableBytes } = log;
    if (!files.directoryDurable || durableBytes === toldBytes) return;
    toldBytes = durableBytes;
    tell({ durableBytes });
  };
  const obey = ({ to, length = 1, fill = 0, ...order }: Order, nowTicks: number): NodeEffects => {
    if (order.fail !== undefined) throw new Error(order.fail);
    if (order.write !== undefined) {
      log.append(utf8(order.write));
      log.sync();
      files.syncDirectory();
    }
    if (order.wakeAfterTicks !== undefined) wakeAtTicks = nowTicks + order.wakeAfterTicks;
    const send = to === undefined ? [] : [{ to, bytes: new Uint8Array(length).fill(fill) }];
    return { send, wakeAtTicks };
  };
  return {
    step(nowTicks, input) {
      let effects = { ...NOTHING, wakeAtTicks };
      if (input.type === 'start') {
        const bytes = new Uint8Array(log.size);
        log.read(0, bytes);
        tell({ started: text(bytes) });
      } else if (input.type === 'message') {
        const { from, bytes } = input;
        const isEven = bytes.every((byte) => byte === bytes[0]);
        tell({ from, length: bytes.length, fill: isEven ? bytes[0] : undefined });
      } else if (input.type === 'wake') {
        tell({ wokenLateTicks: nowTicks - (wakeAtTicks ?? 0) });
        wakeAtTicks = undefined;
        effects = NOTHING;
      } else if (input.type === 'command') {
        effects = obey(input.command as Order, nowTicks) as typeof effects;
        tell({ did: input.command as Order });
      }
      tellDurable();
      return effects;
    },
  };
};
