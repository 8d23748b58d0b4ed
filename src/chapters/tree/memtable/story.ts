// The steps of the memtable figure and of its exercise.

import type { Recorded } from '../../../kit/engine.ts';
import { code, sentence } from '../../../kit/play/sentence.ts';
import type { Passage, StepDraft, StepDrafts } from '../../../kit/play/steps.ts';
import { plural } from '../../../kit/ui/format.ts';
import { caption } from './caption.ts';
import { isHidden, type MemtableState } from './projection.ts';
import type { MemtableAction, MemtableFigureEvent } from './world.ts';

type MemtablePassage = Passage<MemtableAction, MemtableState, MemtableFigureEvent>;

/** A get has a step for each of its first misses. */
const MISSES_MAX = 4;

export function narrateMemtable(passage: MemtablePassage): StepDrafts {
  const steps = stepsOf(passage).filter((step) => !!step);
  const last = passage.entries.at(-1);
  if (steps.length > 0) return steps;
  return [last ? eventStep(passage, last, 'memory') : { caption: 'Nothing changes.' }];
}

function stepsOf(passage: MemtablePassage): StepDrafts {
  const { action, after } = passage;
  switch (action.do) {
    case 'put':
    case 'delete':
    case 'delete-range':
      return [freezeStep(passage), ...writeSteps(passage)];
    case 'get':
      return getSteps(passage);
    case 'flush':
    case 'work':
      return [freezeStep(passage), ...flushSteps(passage)];
    case 'restart': {
      const opened = passage.find('store.open.end');
      return [opened && eventStep(passage, opened, partOf(`memtable ${after.memtable.number}`))];
    }
    default:
      return [];
  }
}

/** Returns the name by which a step highlights a source, such as `table 4`. */
export const partOf = (place: string) => place.replaceAll(' ', '-');

function eventStep(
  passage: MemtablePassage,
  at: Recorded<MemtableFigureEvent>,
  focus: string,
): StepDraft {
  return { caption: caption(at, passage.stateAfter(at)), at, focus };
}

function freezeStep(passage: MemtablePassage): StepDraft | undefined {
  const at = passage.find('memtable.freeze');
  return (
    at && {
      caption: 'The store freezes the memtable, and starts an empty one for new writes.',
      at,
      focus: `memtable-${at.event.memtable}`,
    }
  );
}

/** Narrates the last flush of an action, which may finish an earlier one first. */
function flushSteps(passage: MemtablePassage): StepDrafts {
  const written = passage.all('client.contents').at(-1);
  const frozenAt = passage.find('memtable.freeze')?.index ?? -1;
  if (!written || written.index < frozenAt) return [];
  const { table, rows } = written.event;
  const frozen = passage.stateAfter(written).frozen?.rows ?? [];
  const entries = frozen.length;
  const dropped = entries - rows.length;
  const old = frozen.find((row) => rows.every(({ sequence }) => sequence !== row.sequence));
  const droppedText =
    dropped === 1 && old?.value
      ? sentence`the old ${code(`${old.key} = ${old.value}`)}, which`
      : `${dropped} that`;
  const focus = `table-${table}`;
  return [
    {
      caption:
        dropped > 0
          ? sentence`A flush writes ${rows.length} of the ${entries} entries to disk in key order, and drops ${droppedText} no reader can see.`
          : `A flush writes ${plural(entries, 'entry', 'entries')} to disk in key order.`,
      until: written,
      motionMs: 1200,
      focus,
    },
    passage.find('file.delete', ({ index }) => index > written.index) && {
      caption: `The entries are safe in table ${table}, so the store frees the frozen memtable and deletes its log.`,
      focus: [focus, 'log'],
    },
  ];
}

function writeSteps(passage: MemtablePassage): StepDrafts {
  const at = passage.find('memtable.insert') ?? passage.find('memtable.range-delete');
  const { after } = passage;
  const row = after.memtable.rows.find(({ sequence }) => sequence === at?.event.sequence);
  if (!row) return [];
  const { key, value, end, sequence } = row;
  const focus = ['log', `entry-${sequence}`];
  if (value !== null)
    return [
      {
        caption: [{ code: `${key} = ${value}` }, ' goes to the log, and then into the memtable.'],
        focus,
      },
    ];
  const marker = end ? 'range delete' : 'tombstone';
  const hidden = after.tables.flatMap(({ number, rows }) =>
    rows
      .filter((old) => old.value !== null && isHidden(after, old) && !isHidden(passage.before, old))
      .map((old) => ({ ...old, table: number })),
  );
  return [
    {
      caption: sentence`A delete is a write: the store adds a ${marker} for ${code(end ? `${key} up to ${end}` : key)} to the log and the memtable.`,
      at,
      focus,
    },
    hidden[0] && {
      caption: sentence`The old value of ${code(hidden[0].key)} stays in table ${hidden[0].table}, because tables are immutable. The ${marker} hides it.`,
      focus: hidden.map((old) => `entry-${old.sequence}`),
    },
  ];
}

function getSteps(passage: MemtablePassage): StepDrafts {
  const read = passage.find('client.read');
  const asks = passage.all('lookup.ask');
  const misses = asks.filter(({ event }) => !event.ends).slice(0, MISSES_MAX);
  const partAt = (ask: (typeof asks)[number] | undefined) =>
    ask ? `${ask.event.run}-${ask.event.number}` : 'memory';
  return [
    ...misses.map((ask) => eventStep(passage, ask, partAt(ask))),
    read && eventStep(passage, read, partAt(asks.at(-1))),
  ];
}
