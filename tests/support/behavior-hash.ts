// The hash by which tests pin a run. It covers what the trace hash covers, except for free text, so
// that rewording a diagnostic is not a change of behavior. See tests/compatibility/README.md.
//
// Every field counts unless a rule here omits it. The following strings count on purpose:
// - Enumerated values, even those that read like prose, such as the `reason` of `raft.vote`.
// - Keys, values, names, SQL statements and query plans.
// - The `note` of `net.send`, which is the only record of a message's contents. Figures parse it.

import { isBytes } from '../../engine/base/bytes.ts';
import { type Recorded, Recorder } from '../../engine/trace/recorder.ts';

type Event = { readonly type: string };
/** Field names by event type. A name matches at any depth, except inside a nested event. */
type Fields = Readonly<Record<string, readonly string[]>>;

/** Only the error codes in these fields count. The same applies to a `message` of any event. */
const IGNORED: Fields = {
  'check.verdict': ['reason', 'reasons'],
  'client.write': ['names'],
  'compaction.begin': ['reason'],
  'picker.write': ['what'],
  'race.statement': ['read', 'write'],
  'raft.drop': ['reason'],
  'shop.plan': ['reason'],
  'storage.corrupt': ['reason'],
  'transfer.deliver': ['label'],
  // `hash` is the trace hash of the nested events, so it depends on their text.
  'twins.event': ['text', 'hash'],
};

/** These fields state a result in a sentence, so their numbers count, in any order. */
const RESULTS: Fields = {
  'client.step': ['result'],
  'decision.tried': ['effect'],
  'race.statement': ['phrase', 'phrases'],
  'rule.check': ['found'],
};

/** In `raft.drop`, `message` is the type of a Raft message, and in `net.*` it is a number. */
const isMessage = (type: string, key: string, value: unknown): boolean =>
  key === 'message' && typeof value === 'string' && type !== 'raft.drop';

function withoutProse(value: unknown, outerType = ''): unknown {
  if (typeof value !== 'object' || value === null || isBytes(value)) return value;
  if (Array.isArray(value)) return value.map((item) => withoutProse(item, outerType));
  const { type = outerType } = value as Partial<Event>;
  const fields = Object.entries(value).map(([key, field]) => {
    if (IGNORED[type]?.includes(key) || isMessage(type, key, field))
      return [key, String(field).match(/FERRIS_[A-Z_]+/g) ?? undefined];
    if (RESULTS[type]?.includes(key)) return [key, String(field).match(/\d+/g)?.sort()];
    return [key, withoutProse(field, type)];
  });
  return Object.fromEntries(fields);
}

/** Returns eight hexadecimal digits, which equal the trace hash if no event has free text. */
export function behaviorHash(entries: readonly Recorded<Event>[]): string {
  const recorder = new Recorder<Event>();
  for (const entry of entries)
    recorder.entries.push({ ...entry, event: withoutProse(entry.event) as Event });
  return recorder.hash;
}
