// Captions for the events of a recorded run. The last caption is the failure message.

import type { EngineEvent, Recorded } from '../../engine.ts';
import type { Caption } from '../../play/caption.ts';
import { code, sentence } from '../../play/sentence.ts';
import { grouped } from '../../ui/format.ts';
import type { RunEvent, RunState } from './scenario.ts';

type PowerFile = Extract<EngineEvent, { type: 'power.file' }>;

const VOLATILE = { concept: 'volatile' } as const;
const DURABLE = { concept: 'durable' } as const;
const LOST = { concept: 'lost' } as const;

export function caption({ event }: Recorded<RunEvent>, state: RunState): Caption {
  const call = { code: state.call };
  switch (event.type) {
    case 'program.start':
      return state.starts === 1
        ? ['Your program starts. The disk is empty.']
        : ['Your program restarts with only the data on disk.'];
    case 'program.call':
      return [call, ' is called.'];
    case 'program.return':
      return [call, ' returns ', { code: event.value }, '.'];
    case 'program.throw':
      return [call, ' throws: ', event.message];
    case 'program.log':
      return [call, ' prints ', { code: event.text }];
    case 'program.mute':
      return [`The remaining output of this ${event.scope} is omitted.`];
    case 'program.wrong':
      return [event.message];
    case 'file.create':
      return [call, ' creates the file ', { code: event.file }, '. Its name is ', VOLATILE, '.'];
    case 'file.append': {
      const { length } = event.bytes;
      return sentence`${call} appends ${bytes(length)} to ${code(event.file)}. ${length === 1 ? 'It is' : 'They are'} ${VOLATILE}.`;
    }
    case 'file.read':
      return [call, ` reads ${bytes(event.size)} from `, { code: event.file }, '.'];
    case 'file.sync':
      return [call, ' syncs ', { code: event.file }, ' and waits for the disk.'];
    case 'file.durable':
      return [`${bytes(event.durableBytes)} of `, { code: event.file }, ' are ', DURABLE, '.'];
    case 'file.delete':
      return sentence`${call} deletes ${code(event.file)}. Until the directory is synced, a power cut can undo the deletion.`;
    case 'directory.sync':
      return [call, ' syncs the directory, which holds the file names.'];
    case 'directory.durable':
      return ['All file names are ', DURABLE, '.'];
    case 'disk.rot':
      return [`One bit of byte ${event.offset} in `, { code: event.file }, ' is flipped.'];
    case 'disk.error':
      return ['The disk returns an error: ', { code: event.code }, '.'];
    case 'power.cut':
      return powerCut(event, state);
    case 'power.file':
      return afterPowerCut(event);
    case 'power.restored':
      return ['Power is restored. The figure shows the data that survived.'];
    default:
      return [event.type];
  }
}

/** A power cut that has a line number interrupted a call. */
function powerCut({ line }: RunEvent, { files, call, deleted }: RunState): Caption {
  const volatile = files.files
    .flatMap(({ segments }) => segments)
    .filter(({ state }) => state === 'volatile' || state === 'asked')
    .reduce((sum, { size }) => sum + size, 0);
  const created = files.files.filter(({ named }) => named === 'volatile').map(({ name }) => name);
  const when: Caption =
    line === undefined ? ['The power fails. '] : ['The power fails during ', { code: call }, '. '];
  const unsynced = 'The directory was not synced, so ';
  if (created.length > 0) return [...when, unsynced, ...list(created), ' may be lost.'];
  if (volatile > 0) return [...when, `${bytes(volatile)} were `, VOLATILE, '.'];
  if (deleted.length > 0)
    return [...when, unsynced, ...list(deleted), ' may reappear after being deleted.'];
  return [...when, 'All bytes were ', DURABLE, '.'];
}

function list(names: readonly string[]): Caption {
  return names.flatMap((name, index) => (index === 0 ? [{ code: name }] : [', ', { code: name }]));
}

function afterPowerCut({ file, outcome, sectors, tail }: PowerFile): Caption {
  const name = { code: file };
  if (outcome === 'vanished')
    return ['The file ', name, ' is ', LOST, ' because its name was not synced.'];
  if (outcome === 'returned')
    return ['The file ', name, ' reappears because its deletion was not synced.'];
  if (sectors.length === 0) return ['All of ', name, ' was ', DURABLE, ' and survived.'];
  const torn = sectors.some(({ fate }) => fate === 'torn');
  if (torn) return ['Some of the unsynced data in ', name, ' is ', { concept: 'corrupt' }, '.'];
  const kept = sectors.filter(({ fate }) => fate === 'kept').length;
  if (kept === sectors.length)
    return [`${bytes(tail.length)} of `, name, ' happened to reach the disk without a sync.'];
  return sentence`The unsynced data in ${name} is ${kept > 0 ? 'partly ' : ''}${LOST}.`;
}

function bytes(count: number): string {
  return count === 1 ? '1 byte' : `${grouped(count)} bytes`;
}
