// Captions for the events of the figure that compares an LSM tree and a B-tree.

import { shortBytes } from '../../../kit/draw/level-tree.ts';
import { type EventOf, type Recorded, text } from '../../../kit/engine.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import { captionOfStore } from '../../../kit/worlds/store/caption.ts';
import type { BothState } from './projection.ts';
import type { Kind } from './workload.ts';
import type { BothEvent } from './world.ts';

export const WORKLOADS: Readonly<Record<Kind, string>> = {
  inserts: 'random inserts',
  'in order': 'sequential inserts',
  overwrites: 'overwrites',
  reads: 'reads',
  scans: 'scans',
  mixed: 'mixed reads and overwrites',
};

export function captionOfBoth({ event }: Recorded<BothEvent>, state: BothState): Caption {
  switch (event.type) {
    case 'client.open':
      return [
        `Both trees start empty, with ${event.memoryBytes / 1024} KiB of memory each. The B-tree uses ${event.pageBytes}-byte pages.`,
      ];
    case 'client.load':
      return [`The client starts ${event.operations} ${WORKLOADS[event.kind]} on both trees.`];
    case 'client.write':
      return [
        `The client writes a batch of ${event.keys} keys, which both trees must make durable.`,
      ];
    case 'client.get':
      return ['The client reads ', { code: event.key }, '.'];
    case 'client.scan':
      return [`The client scans ${event.limit} keys, starting at `, { code: event.from }, '.'];
    case 'client.measure':
      return measured(state);
    case 'table.block.read':
      return [
        `LSM tree: a block of table ${event.table} is not cached, so its ${event.size} bytes are read from disk.`,
      ];
    default:
      if (event.type.startsWith('btree.')) return ofTree(event, state);
      return ['LSM tree: ', ...captionOfStore(event)];
  }
}

export function measured({ points }: BothState): Caption {
  const last = points.at(-1);
  if (last === undefined || last.operations === 0) return ['Nothing has been written or read yet.'];
  const { lsm, btree } = last;
  const isMore = btree.writtenBytes > lsm.writtenBytes;
  const why = isMore ? ', because it rewrites a whole page to change one key' : '';
  return [
    `After ${last.operations} operations, the LSM tree has written ${shortBytes(lsm.writtenBytes)} and the B-tree ${shortBytes(btree.writtenBytes)}${why}.`,
  ];
}

function ofTree(event: BothEvent, { tree }: BothState): Caption {
  switch (event.type) {
    case 'btree.page.read':
      return [
        `B-tree: ${nounOf(event.level)} ${event.page} is not cached, so its ${event.size} bytes are read from disk.`,
      ];
    case 'btree.split':
      return [
        `B-tree: a ${wordOf(event.level)} overflows and splits. It keeps ${event.left} entries, and ${event.right} move to a new page that starts at `,
        { code: text(event.separator) },
        '.',
      ];
    case 'btree.merge':
      return [`B-tree: a nearly empty ${wordOf(event.level)} is merged with its neighbor.`];
    case 'btree.page.write':
      return pageWritten(event, tree.file);
    case 'btree.commit':
      return [
        `B-tree: commit ${event.commit} makes page ${event.root} the root. Old pages that become garbage: ${event.freed.length}.`,
      ];
    case 'btree.vacuum':
      return [
        `B-tree: a vacuum has copied the current tree to a new file of ${event.pages} pages, and deletes the old file.`,
      ];
    default:
      return [event.type];
  }
}

function pageWritten(event: EventOf<'btree.page.write'>, file: number): Caption {
  const what = `${nounOf(event.level)} ${event.page}`;
  const entries = `${event.entries} ${event.level === 0 ? 'entries' : 'children'}`;
  if (file !== 0 && event.tree !== file)
    return [`B-tree: a vacuum copies ${what} (${entries}) to a new file.`];
  const instead = event.replaces === 0 ? 'as a new page' : `to replace page ${event.replaces}`;
  return [`B-tree: ${what} (${entries}) is written in full ${instead}.`];
}

const wordOf = (level: number) => (level === 0 ? 'leaf' : 'branch');
const nounOf = (level: number) => (level === 0 ? 'leaf' : `level ${level} branch`);
