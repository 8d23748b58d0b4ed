// The steps of the recovery figures.

import { tablesText } from '../../../kit/events/store.ts';
import type { Passage, StepDraft, StepDrafts } from '../../../kit/play/steps.ts';
import type { Caption } from '../../../kit/text/caption.ts';
import { DURABLE, VOLATILE } from '../../../kit/text/concepts.ts';
import { listText, plural } from '../../../kit/text/format.ts';
import { code, sentence } from '../../../kit/text/sentence.ts';
import { paced } from '../../../systems/store/paced.ts';
import { replayStep } from '../../../systems/store/replay.ts';
import { operationsText } from './actions.ts';
import { recordsOf } from './files.ts';
import { type CrashState, livingWrites, promisedCount } from './projection.ts';
import type { CrashAction, CrashEvent } from './world.ts';

type CrashPassage = Passage<CrashAction, CrashState, CrashEvent>;

/** The events that have code to show when a power cut ends a write or a flush at them. */
const HAS_CODE = /^(?:wal\.(?:append|sync)|memtable\.|store\.flush\.)/;
const MOVE_MS = 2000;

export function narrate(passage: CrashPassage): StepDrafts {
  if (passage.action.do !== 'restart') return paced(newLogSteps(passage) ?? narrateOthers(passage));
  const loaded = passage.find('manifest.load', ({ event }) => event.tables.length > 0);
  const replay = replayStep(passage.all('memtable.insert'));
  const ended = passage.all('wal.replay.end').findLast(({ event }) => event.records > 0);
  return [
    cutStep(passage),
    loaded && {
      name: 'Manifest',
      caption: `The manifest lists ${tablesText(loaded.event.tables)}, and says to replay from log ${loaded.event.logNumber}.`,
      at: loaded,
      motionMs: 0,
      focus: 'manifest',
    },
    replay && { ...replay, code: ended ? { name: 'replay', at: ended } : 'interrupted' },
    stopStep(passage),
    {
      name: 'Open',
      caption: resultOf(passage),
      code: codeOfResult(passage),
      motionMs: 0,
      focus: ['table', 'memory'],
    },
  ];
}

const recordsText = (records: readonly { write: number }[]): string =>
  `record${records.length > 1 ? 's' : ''} ${listText(records.map(({ write }) => String(write + 1)))}`;

/** Shows what becomes of the unsynced records, which the disk decides when the power returns. */
function cutStep(passage: CrashPassage): StepDraft | undefined {
  const restored = passage.find('power.restored');
  if (!restored) return undefined;
  const before = recordsOf(passage.before);
  const unsynced = recordsOf(passage.stateAfter(restored)).filter(
    (_, nth) => before[nth]?.condition === 'volatile',
  );
  const step = { name: 'Cut', code: 'power.cut', focus: 'memory' };
  if (unsynced.length === 0)
    return {
      ...step,
      caption: 'Memory is erased. The disk is unchanged.',
      at: restored,
      motionMs: 0,
    };
  const having = (condition: string) => unsynced.filter((one) => one.condition === condition);
  const [torn, lost] = [having('corrupt'), having('lost')];
  const [extent, fate] = torn[0]
    ? ['partly', `${recordsText(torn)} only in part`]
    : lost[0]
      ? ['not', `nothing of ${recordsText(lost)}`]
      : ['already', `all of ${recordsText(unsynced)}`];
  return {
    ...step,
    phrase: `Unsynced data had ${extent} reached the disk`,
    caption: `The power cut erases memory. A disk stores unsynced data at its own pace, and this one had stored ${fate}.`,
    at: restored,
    legs: [restored],
    motionMs: MOVE_MS,
  };
}

/** Explains why a damaged record, and whatever follows it in its log, is not replayed. */
function stopStep(passage: CrashPassage): StepDraft | undefined {
  const records = recordsOf(passage.after);
  const torn = records.findLast(({ condition }) => condition === 'corrupt');
  const bad = passage.all('wal.replay.bad').at(-1);
  const closed = passage.find('wal.replay.end', ({ event }) => event.verdict === 'ended by decree');
  const opened = passage.find('store.open.end');
  if (bad && torn) {
    const behind = records.filter(({ write }) => write > torn.write);
    const rest = behind[0]
      ? ` It ignores ${recordsText(behind)} too, which would leave a gap.`
      : '';
    return {
      name: 'Stop',
      phrase: 'A bad checksum ends the replay',
      caption: `Record ${torn.write + 1} fails its checksum, so the replay stops there.${rest}`,
      at: passage.find('wal.replay.end', ({ index }) => index > bad.index) ?? bad,
      legs: [bad],
      motionMs: MOVE_MS,
      code: bad,
      focus: 'damaged',
    };
  }
  return (
    closed &&
    opened && {
      name: 'Header',
      caption: `The torn tail is still in log ${closed.event.log}. Recovery has ignored it, because the next log’s header records where log ${closed.event.log} ended.`,
      at: opened,
      motionMs: 0,
      focus: 'header',
    }
  );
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

/** Returns the end of recovery, or the check that rejected the files. */
function codeOfResult(passage: CrashPassage): StepDraft['code'] {
  const opened = passage.find('store.open.end');
  const hasLost = livingWrites(passage.after).length < livingWrites(passage.before).length;
  if (!passage.find('client.refused'))
    return opened && hasLost ? { name: 'writesLost', at: opened } : (opened ?? 'interrupted');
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
  const interrupted = passage.slice(Math.max(passage.first - 1, 0)).before.store.phase;
  const promised = promisedCount(before);
  const survived = livingWrites(after).length;
  if (survived < promised) {
    const why = before.isLying ? ', because the disk lied about its syncs' : '';
    return sentence`The guarantee is broken: recovery lost ${plural(promised - survived, 'write')} that had been acknowledged as ${DURABLE}${why}.`;
  }
  const hadLost = before.store.writes.some(({ fate }) => fate === 'lost');
  if (asked === 0 && hadLost)
    return ['The store opens empty again. The lost writes do not return.'];
  if (asked === 0) return ['The store opens empty, because the client had not written anything.'];
  const last = livingWrites(before).at(-1);
  if (survived === asked && last?.stage === 'cut short')
    return [
      `The store opens with every write, even write ${last.id + 1}, which it had not acknowledged.`,
    ];
  if (survived === asked && hadLost)
    return [
      `The store opens again with the same ${plural(asked, 'write')}. Recovery has changed no file.`,
    ];
  if (survived === asked)
    return [`The store opens with every write: ${survived} of ${asked} reached the disk in time.`];
  const rest = last && asked - survived === 1 ? `write ${last.id + 1}` : 'the rest';
  if (survived === 0)
    return sentence`The store opens empty. It had not acknowledged any write as ${DURABLE}.`;
  const retry = interrupted === 'recovering' ? 'The retry reads the same files. ' : '';
  return sentence`${retry}The store opens with the first ${survived} of ${plural(asked, 'write')}, and no gap. It had not acknowledged ${rest} as ${DURABLE}.`;
}

/** Narrates every action except a restart. */
function narrateOthers(passage: CrashPassage): StepDrafts {
  const { action, entries, after } = passage;
  const acknowledged = passage.find('store.write.acknowledge');
  const write = acknowledged && after.store.writes.at(-1);
  if (write) {
    const name = sentence`write ${write.id + 1}, ${code(operationsText(write.operations))},`;
    const synced = after.isLying ? 'as the disk falsely reports' : 'after a sync';
    const how = write.promised ? sentence`as ${DURABLE}, ${synced}` : 'without a sync';
    return [
      {
        caption: sentence`The store acknowledges ${name} ${how}.`,
        code: write.promised
          ? { name: after.isLying ? 'falselySynced' : 'synced', at: acknowledged }
          : acknowledged,
        focus: 'log',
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
        focus: 'table',
      },
      edit && {
        caption: 'One manifest edit adds the table, so recovery no longer needs the old log.',
        code: edit,
        focus: 'manifest',
      },
    ];
  const focus = 'memory';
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
