// The narration of flushes and compactions. A power cut can end either at any event, so each step
// depends on the event that it describes.

import type { Recorded } from '../../../kit/engine.ts';
import { tablesText } from '../../../kit/events/store.ts';
import type { Passage, StepDraft, StepDrafts } from '../../../kit/play/steps.ts';
import { DURABLE, VOLATILE } from '../../../kit/text/concepts.ts';
import { capitalize, grouped, listText, plural } from '../../../kit/text/format.ts';
import { sentence } from '../../../kit/text/sentence.ts';
import { allPlaces, copiesOf, type LsmState, overlapping, partOf } from './state.ts';
import { entriesText } from './words.ts';
import type { LsmAction, LsmEvent } from './world.ts';

export type LsmPassage = Passage<LsmAction, LsmState, LsmEvent>;

const tablePart = (number: number): string => partOf({ kind: 'table', number });
const isTable = ({ event }: Recorded<{ file: string }>): boolean => event.file.endsWith('.sst');

/** Returns the events at which a flush or a compaction visibly changes the store. */
export function tableLegs({ entries }: LsmPassage): Recorded<LsmEvent>[] {
  return entries.filter(({ event }) =>
    event.type === 'file.append' || event.type === 'file.durable'
      ? event.file.endsWith('.sst')
      : event.type === 'memtable.freeze' || event.type === 'manifest.edit',
  );
}

/** Returns the events at which a manifest edit is written, becomes durable and takes effect. */
function editLegs(passage: LsmPassage, edit: Recorded<LsmEvent>): NonNullable<StepDraft['legs']> {
  const earlier = passage.slice(passage.first, edit.index);
  const lastOf = (type: 'file.append' | 'file.durable') =>
    earlier.all(type).findLast(({ event }) => event.file.endsWith('.man'));
  return [lastOf('file.append'), lastOf('file.durable'), edit];
}

/** Divides a passage before each compaction. */
export function splitAtCompactions(passage: LsmPassage): [LsmPassage, ...LsmPassage[]] {
  const starts = passage.all('compaction.begin').map(({ index }) => index);
  const compactions = starts.map((start, nth) => passage.slice(start, starts[nth + 1]));
  return [passage.slice(passage.first, starts[0]), ...compactions];
}

export function freezeStep(passage: LsmPassage): StepDraft | undefined {
  const at = passage.find('memtable.freeze');
  const isRequested = passage.action.do === 'flush';
  const cause = isRequested ? 'The' : 'The memtable is full, so the';
  return (
    at && {
      name: 'Freeze',
      caption: `${cause} store freezes memtable ${at.event.memtable}, and starts a new memtable and a new log for later writes.`,
      from: at,
      at,
      focus: partOf({ kind: 'memtable', number: at.event.memtable }),
      code: isRequested ? at : 'memtableFull',
    }
  );
}

export function flushSteps(passage: LsmPassage): StepDrafts {
  const written = passage.find('file.append', isTable);
  const edit = passage.find('manifest.edit');
  if (!written) return [freezeStep(passage), edit && flushSummary(passage)];
  const { tables, frozen } = passage.stateAfter(written);
  const table = tables.at(-1)!;
  const [kept, all] = [table.entries.length, frozen?.entries.length ?? 0];
  const keys = new Set(frozen?.entries.map(({ key }) => key));
  const copied = kept < all ? `the ${kept} of ${all} entries that reads need` : entriesText(kept);
  const synced = passage.find('directory.durable', ({ index }) => index > written.index);
  const deleted = passage.find('file.delete', ({ event }) => event.file.endsWith('.wal'));
  const focus = partOf(table);
  return [
    freezeStep(passage),
    {
      name: 'Write',
      phrase: `The entries are copied to table ${table.number}`,
      caption: sentence`The flush copies ${copied} to a new file, table ${table.number}, in key order. The file is still ${VOLATILE}.`,
      from: written,
      at: written,
      legs: [written],
      code: keys.size < all ? 'versionDropped' : kept < all ? 'tombstoneDropped' : 'entriesCopied',
      focus,
    },
    synced && {
      name: 'Sync',
      phrase: `A sync copies table ${table.number} to disk`,
      caption: sentence`A sync makes table ${table.number} ${DURABLE}. It isn’t in the manifest, the list of tables, so recovery would still use the log.`,
      at: synced,
      legs: [synced],
      code: passage.find('table.finish'),
      focus,
    },
    edit && {
      name: 'Manifest',
      phrase: `A manifest edit adds table ${table.number}`,
      caption: `One atomic edit of the manifest adds table ${table.number} to the database, and makes the old log obsolete.`,
      at: edit,
      legs: editLegs(passage, edit),
      code: 'store.flush.end',
      focus: ['manifest', focus],
    },
    deleted && {
      name: 'Clean up',
      caption: `The store drops the frozen memtable and deletes the old log, because the manifest now lists table ${table.number}, which never changes.`,
      from: deleted,
      code: 'memtableDropped',
      focus,
    },
  ];
}

/** Returns one step for a whole flush. */
export function flushSummary(passage: LsmPassage): StepDraft | undefined {
  const from = passage.find('store.flush.begin');
  if (!from) return undefined;
  const { memtable, table } = from.event;
  const isPrelude = passage.action.do === 'compact';
  const subject = isPrelude ? 'A compaction reads only tables, so the store first' : 'The store';
  const end = passage.find('store.flush.end');
  const isEmpty = end?.event.size === 0;
  const caption = isEmpty
    ? `Memtable ${memtable} holds only deleted keys that no table has, so its flush writes no table.`
    : `${subject} flushes memtable ${memtable} to table ${table}, with the newest entry of each key.`;
  const code = isEmpty ? { name: 'tombstoneDropped', at: end } : (end ?? from);
  const phrase = `Memtable ${memtable} is flushed to table ${table}`;
  const legs = isEmpty ? [] : tableLegs(passage.slice(from.index));
  const focus = tablePart(table);
  return { name: 'Flush', phrase, caption, from, at: passage.end, legs, code, focus };
}

/** Divides a compaction's inputs into those that it picked and those already in its output level. */
function inputsOf(passage: LsmPassage): [picked: number[], below: number[]] {
  const { inputs, outputLevel } = passage.find('compaction.begin')!.event;
  const isBelow = (input: number) =>
    passage.before.tables.some(({ number, level }) => number === input && level === outputLevel);
  return [inputs.filter((input) => !isBelow(input)), inputs.filter(isBelow)];
}

function compactionText(passage: LsmPassage): string {
  const { inputs, outputLevel, reason } = passage.find('compaction.begin')!.event;
  const isRequested = reason === 'asked for';
  // The sentence stays on display after the compaction has emptied the level.
  const cause = capitalize(reason).replace(' has ', ' reached ').replace(' is ', ' went ');
  const subject = isRequested ? 'A compaction' : `${cause}, so a compaction`;
  if (passage.find('compaction.move'))
    return `${subject} moves ${tablesText(inputs)} to level ${outputLevel}. Nothing there overlaps it, so it is not rewritten.`;
  const [picked, below] = inputsOf(passage);
  if (isRequested || below.length === 0)
    return `${subject} ${inputs.length > 1 ? 'merges' : 'rewrites'} ${tablesText(inputs)} into level ${outputLevel}.`;
  const end = passage.find('compaction.end');
  const cost = end ? ` It writes ${grouped(end.event.bytesOut)} bytes.` : '';
  return `${subject} merges ${outputLevel === 1 ? 'them' : tablesText(picked)} with the overlapping ${tablesText(below)} of level ${outputLevel}.${cost}`;
}

/** Returns one step for a whole compaction. */
export function compactionSummary(passage: LsmPassage): StepDraft {
  const begun = passage.find('compaction.begin')!;
  const outputs = passage.find('compaction.end')?.event.outputs ?? [];
  const focus = [...begun.event.inputs, ...outputs].map(tablePart);
  const moved = passage.find('compaction.move');
  const phrase = `${moved ? 'A table moves down to' : 'A compaction merges tables into'} level ${begun.event.outputLevel}`;
  const [caption, legs] = [compactionText(passage), tableLegs(passage)];
  return { name: 'Compact', phrase, caption, at: passage.end, legs, focus, code: moved ?? begun };
}

/** Explains the inputs that the policy chose (engine/lsm/compaction/leveled.ts). */
function choiceText(passage: LsmPassage): string {
  const { outputLevel, score } = passage.find('compaction.begin')!.event;
  const [picked, below] = inputsOf(passage);
  const overlap =
    below.length > 0
      ? `the fewest bytes of level ${outputLevel} for its size`
      : `nothing in level ${outputLevel}`;
  if (outputLevel > 1)
    return `Level ${outputLevel - 1} is at ${score}% of its limit. The store picks table ${picked[0]}, because it overlaps ${overlap}.`;
  return picked.length === 1
    ? `Level 0 is full. Table ${picked[0]} is its oldest, and overlaps no table in level 0 or 1, so it can go down alone.`
    : `Level 0 is full, and is compacted as a whole because its tables can overlap. Their range overlaps ${tablesText(below)} in level 1.`;
}

/** Returns a detail that shows the inputs of an automatic compaction before they change. */
export function choiceDetail(passage: LsmPassage): StepDraft {
  const at = passage.find('compaction.begin')!;
  return {
    caption: choiceText(passage),
    at,
    focus: at.event.inputs.map(tablePart),
    isDetail: true,
  };
}

/** Returns a detail for each flush that a full memtable causes. */
export function flushDetails(passage: LsmPassage): StepDraft[] {
  const legs = tableLegs(passage);
  return passage.all('store.flush.end').map((end) => {
    const at = passage.find('client.write', ({ index }) => index > end.index)?.index ?? passage.end;
    const state = passage.stateAfter(end);
    const table = state.tables.find(({ number }) => number === end.event.table);
    const caption = table
      ? `The memtable is full, so the store flushes ${entriesText(table.entries.length)} to table ${table.number}. Its key range overlaps ${tablesText(overlapping(state, table))}.`
      : 'The full memtable holds only deleted keys that no table has, so its flush writes no table.';
    return { caption, at, legs, code: end, focus: table && partOf(table), isDetail: true };
  });
}

export function compactionSteps(passage: LsmPassage): StepDrafts {
  const summary = compactionSummary(passage);
  if (passage.find('compaction.move')) return [summary];
  const written = passage.all('file.append').filter(isTable);
  const edit = passage.find('manifest.edit');
  const outputs = passage.all('table.create').map(({ event }) => event.table);
  const focus = outputs.map(tablePart);
  const omitted =
    edit && droppedBy(passage).length === 0
      ? 'No entry is obsolete, so it keeps them all.'
      : 'It leaves out old versions, and tombstones with nothing left to hide.';
  const deleted = passage.all('file.delete').findLast(isTable);
  return [
    { ...summary, name: 'Pick', at: passage.first + 1, legs: [] },
    written[0] && {
      name: 'Merge',
      phrase: 'The merge copies the entries still needed',
      caption: `The merge writes ${tablesText(outputs)} in key order. ${omitted}`,
      from: written[0],
      at: (edit && passage.all('file.durable').findLast(isTable)) ?? written.at(-1),
      legs: summary.legs,
      code: edit ? mergeCode(passage) : 'tableWritten',
      focus,
    },
    edit && {
      ...passage.stepAt(edit, ['manifest', ...focus], 'Manifest')!,
      phrase: 'One manifest edit switches the tables',
      legs: editLegs(passage, edit),
      code: 'compaction.end',
    },
    passage.find('compaction.end') && {
      name: 'Clean up',
      caption: compactionResult(passage),
      code: deleted && { name: 'oldTablesDeleted', at: deleted },
      focus: focus.length > 0 ? focus : 'disk',
    },
  ];
}

function droppedBy({ before, after }: LsmPassage) {
  const entriesOf = ({ tables }: LsmState) =>
    tables.flatMap(({ status, entries }) => (status === 'live' ? entries : []));
  const kept = new Set(entriesOf(after).map(({ sequence }) => sequence));
  return entriesOf(before).filter(({ sequence }) => !kept.has(sequence));
}

function mergeCode(passage: LsmPassage): string {
  const dropped = droppedBy(passage);
  const isKept = (key: string) => copiesOf(allPlaces(passage.after), key).length > 0;
  if (dropped.some(({ value }) => value !== null)) return 'versionDropped';
  return dropped.some(({ key }) => !isKept(key)) ? 'tombstoneDropped' : 'entriesCopied';
}

function compactionResult(passage: LsmPassage): StepDraft['caption'] {
  const dropped = droppedBy(passage);
  if (dropped.length === 0) return 'The old tables are deleted. The merge kept all their entries.';
  const tombstones = dropped.filter(({ value }) => value === null);
  const counts = [
    plural(dropped.length - tombstones.length, 'old value'),
    plural(tombstones.length, 'tombstone'),
  ].filter((count) => !count.startsWith('0'));
  return `The old tables are deleted, and with them ${listText(counts)}.`;
}
