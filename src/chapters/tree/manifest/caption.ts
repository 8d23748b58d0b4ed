// Captions for the events of the manifest figure.

import type { EngineEvent, EventOf, Recorded } from '../../../kit/engine.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import { sentence } from '../../../kit/play/sentence.ts';
import { plural } from '../../../kit/ui/format.ts';
import { bytesOf } from '../../../kit/worlds/projections/files.ts';
import { captionOfStore } from '../../../kit/worlds/store/caption.ts';
import { editsIn } from './files.ts';
import type { ManifestState } from './projection.ts';
import { editText } from './view.ts';
import type { LeftoverReason, ManifestEvent } from './world.ts';

export function captionOfManifest(
  { event }: Recorded<ManifestEvent>,
  state: ManifestState,
): Caption {
  switch (event.type) {
    case 'client.fill':
      return [`The client writes ${event.keys.length} keys and requests a flush.`];
    case 'client.scan':
      return [
        `A scan begins and pins ${plural(event.tables.length, 'table')}, even if the version changes.`,
      ];
    case 'client.scan-end':
      return [`The scan has read ${event.keys} keys and releases its tables.`];
    case 'client.check':
      return checked(event);
    case 'file.create':
    case 'file.append':
    case 'file.sync':
    case 'file.durable':
    case 'file.delete':
      return ofFile(event, state);
    case 'directory.sync':
      return ['The store syncs the directory to persist file creations and deletions.'];
    case 'directory.durable':
      return sentence`The directory is ${{ concept: 'durable' }}, so new files will survive a crash and deleted files will not reappear.`;
    default:
      return ofStore(event);
  }
}

type FileEvent = EventOf<
  'file.create' | 'file.append' | 'file.sync' | 'file.durable' | 'file.delete'
>;

function ofFile(event: FileEvent, state: ManifestState): Caption {
  const name = { code: event.file };
  switch (event.type) {
    case 'file.create':
      return [
        name,
        ` is created as ${kindOf(event.file)}. Its directory entry is still `,
        { concept: 'volatile' },
        '.',
      ];
    case 'file.append':
      return appended(event, state);
    case 'file.sync':
      return ['The store requests an fsync of ', name, '.'];
    case 'file.durable':
      return [`The ${event.durableBytes} bytes of `, name, ' are ', { concept: 'durable' }, '.'];
    case 'file.delete':
      return [name, ' is deleted, but it can reappear until the directory is synced.'];
  }
}

function appended({ file, offset, bytes }: EventOf<'file.append'>, state: ManifestState): Caption {
  const name = { code: file };
  const stored = state.files.files.findLast((each) => each.name === file);
  const edits = stored ? editsIn(file, bytesOf(stored)) : [];
  const last = edits.at(-1);
  if (last === undefined || last.offset < offset)
    return [
      `${bytes.length} bytes are appended to `,
      name,
      ' and are still ',
      { concept: 'volatile' },
      '.',
    ];
  const summary = editText(last.edit, edits.length - 1);
  return [
    'An edit is appended to ',
    name,
    ': ',
    { code: summary },
    `. Its ${bytes.length} bytes are still `,
    { concept: 'volatile' },
    '.',
  ];
}

function kindOf(file: string): string {
  if (file.endsWith('.sst')) return 'a table';
  if (file.endsWith('.wal')) return 'a log';
  return file.endsWith('.man') ? 'a manifest' : 'a superblock';
}

/** Labels for the reasons, whose values are recorded in the trace. */
const REASONS: Readonly<Record<LeftoverReason, string>> = {
  'it was never part of a version': 'never part of a version',
  'a version has dropped it': 'removed from the version',
  'no superblock names it': 'not referenced by a superblock',
  'a newer manifest counts': 'replaced by a newer manifest',
  'its writes are in tables': 'already flushed',
};

type Check = Extract<ManifestEvent, { type: 'client.check' }>;

export function readBack({ keys, wrong }: Check): Caption {
  if (wrong > 0) return [{ concept: 'lost', text: `${wrong} of ${keys} keys are wrong.` }];
  return [keys === 0 ? 'The database is empty.' : `All ${keys} keys read back correctly.`];
}

function checked(check: Check): Caption {
  const groups = [...new Set(check.leftovers.map(({ why }) => why))].map((reason) => {
    const files = check.leftovers.filter(({ why }) => why === reason).map(({ file }) => file);
    return `${files.join(', ')} (${REASONS[reason]})`;
  });
  return [...readBack(check), ` Left over: ${groups.join('; ') || 'nothing'}.`];
}

function ofStore(event: EngineEvent): Caption {
  switch (event.type) {
    case 'superblock.read':
      return event.valid
        ? [
            `Superblock ${event.slot} is valid. It has generation ${event.generation} and points to manifest ${event.manifest}.`,
          ]
        : [`Superblock ${event.slot} is not valid, so the store ignores it.`];
    case 'store.open.end':
      return ['The store is open. Opening doesn’t write or delete any files.'];
    case 'manifest.create':
      return [
        `The first edit since the store opened starts a new manifest, number ${event.manifest}.`,
      ];
    case 'superblock.write':
      return [
        `Superblock ${event.slot} now points to manifest ${event.manifest}, with generation ${event.generation}. This write switches manifests.`,
      ];
    case 'store.close':
      return ['The store closes without writing anything.'];
    default:
      return captionOfStore(event);
  }
}
