// The steps of the recovery figures.

import { tablesText } from '../../../kit/events/store.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import { DURABLE, VOLATILE } from '../../../kit/play/concepts.ts';
import { code, sentence } from '../../../kit/play/sentence.ts';
import type { Passage, StepDraft, StepDrafts } from '../../../kit/play/steps.ts';
import { plural } from '../../../kit/ui/format.ts';
import { operationsText } from './actions.ts';
import { type CrashState, livingWrites, promisedCount } from './projection.ts';
import type { CrashAction, CrashEvent } from './world.ts';

type CrashPassage = Passage<CrashAction, CrashState, CrashEvent>;

/** The events that have code to show when a power cut ends a write or a flush at them. */
const HAS_CODE = /^(?:wal\.(?:append|sync)|memtable\.|store\.flush\.)/;

/** Narrates the figure that draws the writes. */
export function narrateWrites(passage: CrashPassage): StepDrafts {
  if (passage.action.do !== 'restart') return narrateOthers(passage);
  const asked = livingWrites(passage.before).length;
  const promised = promisedCount(passage.before);
  const records = passage.all('wal.replay.record');
  const begun = passage.find('store.open.begin');
  return [
    {
      caption: sentence`The power fails. Of ${plural(asked, 'write')}, the store had acknowledged ${promised} as ${DURABLE}.`,
      focus: 'before',
      code: 'power.cut',
    },
    begun && {
      caption: 'The store restarts with nothing in memory, so recovery reads the disk.',
      at: records[0]?.index ?? begun,
      code: begun,
      motionMs: 0,
      focus: 'after',
    },
    records.length > 0 && {
      caption: 'Recovery restores the writes in order, until the log ends or breaks off.',
      code: {
        name: 'replay',
        at: passage.find('wal.replay.end', ({ index }) => index > records.at(-1)!.index),
      },
      until: passage.all('memtable.insert').at(-1) ?? records.at(-1),
      focus: 'after',
    },
    { caption: resultOf(passage), code: codeOfResult(passage), motionMs: 0, focus: 'after' },
  ];
}

/** Narrates the figure that draws the files. */
export function narrateFiles(passage: CrashPassage): StepDrafts {
  if (passage.action.do !== 'restart') return newLogSteps(passage) ?? narrateOthers(passage);
  const loaded = passage.find('manifest.load');
  const records = passage.all('wal.replay.record');
  const bad = passage.all('wal.replay.bad').at(-1);
  const isLast = bad && records.every(({ index }) => index < bad.index);
  const invalid = passage.after.store.logs
    .flatMap((log) => log.records)
    .find(({ log, offset }) => log === bad?.event.log && offset === bad.event.offset)?.write;
  const place =
    invalid === undefined ? 'an invalid record' : `write ${invalid + 1}, whose record is invalid`;
  const ends = passage.all('wal.replay.end').map(({ event }) => event);
  const isTorn = ends.at(-1)?.verdict === 'torn tail';
  const closed = ends.find(({ verdict }) => verdict === 'ended by decree');
  const opened = passage.find('store.open.end');
  const isRetry = passage.slice(Math.max(passage.first - 1, 0)).before.store.phase === 'recovering';
  const last = isRetry ? 'The retry reads the same files. ' : 'Recovery syncs the files. ';
  return [
    loaded && {
      caption: `Recovery reads the manifest, which ${manifestText(loaded.event)}.`,
      at: loaded,
      focus: 'manifest',
    },
    records.length > 0 && {
      caption: `Recovery replays ${plural(records.length, 'valid record')} from the log into memory.`,
      until: passage.all('memtable.insert').at(-1) ?? records.at(-1),
      focus: ['log', 'memory'],
    },
    isLast && {
      caption: `Replay stops at ${place}.${isTorn ? ' No later record shows that it was durable, so it is a torn tail.' : ''}`,
      at: bad,
      focus: invalid === undefined ? 'log' : `write-${invalid}`,
    },
    closed &&
      opened && {
        caption: `The torn tail is still in log ${closed.log}. Recovery has ignored it, because the next log’s header records where log ${closed.log} ended.`,
        at: opened,
        focus: 'header',
      },
    {
      caption: [...(opened ? [last] : []), ...resultOf(passage)],
      focus: ['table', 'memory'],
    },
  ];
}

/** Narrates a write that starts a log after another one. */
function newLogSteps(passage: CrashPassage): StepDrafts | undefined {
  const { logs, writes } = passage.after.store;
  const [previous, log] = logs.slice(-2);
  const code = passage.find('store.write.acknowledge');
  if (!previous || !log || !code || !passage.find('wal.create')) return undefined;
  const caption = `The store puts write ${writes.length} in a new log, whose header records where the valid records of log ${previous.number} end.`;
  return [{ caption, code, focus: ['header', `write-${writes.length - 1}`] }];
}

function manifestText({ tables, logNumber }: CrashState['manifest']): string {
  if (tables.length === 0) return 'lists no tables yet';
  return `lists ${tablesText(tables)}, and says to replay from log ${logNumber}`;
}

/** Returns the end of recovery, or the check that rejected the files. */
function codeOfResult(passage: CrashPassage): StepDraft['code'] {
  const opened = passage.find('store.open.end');
  const hasLost = livingWrites(passage.after).length < livingWrites(passage.before).length;
  if (!passage.find('client.refused'))
    return opened && hasLost ? { name: 'writesLost', at: opened } : (opened ?? 'interrupted');
  if (opened) return 'badTable';
  const check = passage.find('manifest.load') ? 'missingTable' : 'badManifest';
  return passage.all('wal.replay.bad').at(-1) ?? check;
}

function resultOf(passage: CrashPassage): Caption {
  const { before, after } = passage;
  if (passage.find('client.refused'))
    return sentence`Recovery finds that ${DURABLE} data is missing or damaged, so the store refuses to open.`;
  if (!passage.find('store.open.end'))
    return ['Recovery has not finished, and has written nothing.'];
  const asked = livingWrites(before).length;
  const promised = promisedCount(before);
  const survived = livingWrites(after).length;
  if (survived < promised) {
    const why = before.disk.lies ? ', because the disk lied about its syncs' : '';
    return sentence`The guarantee is broken: recovery lost ${plural(promised - survived, 'write')} that had been acknowledged as ${DURABLE}${why}.`;
  }
  if (asked === 0) return ['The store opens empty, because the client had not written anything.'];
  const last = livingWrites(before).at(-1);
  if (survived === asked && last?.stage === 'cut short')
    return [
      `The store opens with every write, even write ${last.id + 1}, which it had not acknowledged.`,
    ];
  if (survived === asked)
    return [`The store opens with every write: ${survived} of ${asked} reached the disk in time.`];
  const rest = last && asked - survived === 1 ? `write ${last.id + 1}` : 'the rest';
  if (survived === 0)
    return sentence`The store opens empty. It had not acknowledged any write as ${DURABLE}.`;
  return sentence`The store opens with the first ${survived} of ${plural(asked, 'write')}, and no gap. It had not acknowledged ${rest} as ${DURABLE}.`;
}

/** Narrates every action except a restart. */
function narrateOthers(passage: CrashPassage): StepDrafts {
  const { action, entries, after } = passage;
  const acknowledged = passage.find('store.write.acknowledge');
  const write = acknowledged && after.store.writes.at(-1);
  if (write) {
    const name = sentence`write ${write.id + 1}, ${code(operationsText(write.operations))},`;
    const synced = after.disk.lies ? 'as the disk falsely reports' : 'after a sync';
    const how = write.promised ? sentence`as ${DURABLE}, ${synced}` : 'without a sync';
    return [
      {
        caption: sentence`The store acknowledges ${name} ${how}.`,
        code: write.promised
          ? { name: after.disk.lies ? 'falselySynced' : 'synced', at: acknowledged }
          : acknowledged,
        focus: ['before', 'log'],
      },
    ];
  }
  const table = passage.find('table.finish');
  const edit = passage.find('store.flush.end');
  if (table)
    return [
      {
        caption: `Table ${table.event.table} is complete and synced: ${table.event.size} bytes. It isn’t in the manifest yet.`,
        at: table,
        focus: ['after', 'table'],
      },
      edit && {
        caption: 'One manifest edit adds the table, so recovery no longer needs the old log.',
        code: edit,
        focus: ['after', 'manifest'],
      },
    ];
  const focus = ['before', 'memory'];
  if (passage.find('power.cut')) {
    const caption =
      passage.before.store.phase === 'recovering'
        ? 'The power fails again during recovery, and everything in memory is lost.'
        : sentence`The power fails. Memory is lost, and ${VOLATILE} file data may or may not survive.`;
    return [{ caption, focus, code: 'power.cut' }];
  }
  const entry = action.do === 'disk' ? entries[0] : entries.at(-1);
  if (!entry) return [{ caption: 'The store has nothing to do.', focus, code: 'nothing' }];
  const reason = action.do === 'disk' ? 'setting' : 'interrupted';
  return [
    {
      caption: passage.describe(entry),
      focus,
      code: HAS_CODE.test(entry.event.type) ? entry : reason,
    },
  ];
}
