// Descriptions of the events of files, disks and power cuts.

import { DURABLE, LOST, VOLATILE } from '../text/concepts.ts';
import { listText } from '../text/format.ts';
import { code, sentence } from '../text/sentence.ts';
import type { DescriptionsOf, EventContext } from './description.ts';

const FLIPPED = { concept: 'corrupt', text: 'flipped' } as const;

const program = ({ node, who }: EventContext): string => (node === 0 ? 'The program' : who);
const disk = ({ node, who }: EventContext): string => (node === 0 ? 'The disk' : `${who}’s disk`);
const place = ({ node, who }: EventContext): string => (node === 0 ? '' : ` on ${who}`);

export const FILE_EVENTS: DescriptionsOf<'file' | 'directory' | 'disk' | 'power'> = {
  'file.create': ({ file }, at) =>
    sentence`${program(at)} creates ${code(file)}. Its name is ${VOLATILE} until the directory is synced.`,
  'file.append': ({ file, bytes, offset }, at) =>
    sentence`${program(at)} appends ${bytes.length} bytes to ${code(file)} at offset ${offset}. They are ${VOLATILE} until they are synced.`,
  'file.read': ({ file, size, offset }, at) =>
    sentence`${program(at)} reads ${size} bytes of ${code(file)} at offset ${offset}.`,
  'file.sync': ({ file, size }, at) =>
    sentence`${program(at)} syncs the first ${size} bytes of ${code(file)} and waits for the disk.`,
  'file.durable': ({ file, durableBytes }, at) =>
    sentence`${disk(at)} confirms that ${durableBytes} bytes of ${code(file)} are ${DURABLE}.`,
  'file.delete': ({ file }, at) => sentence`${program(at)} deletes ${code(file)}.`,

  'directory.sync': (_, at) =>
    `${program(at)} syncs the directory, which holds the names of its files.`,
  'directory.durable': (_, at) =>
    sentence`${disk(at)} confirms that the names in the directory are ${DURABLE}.`,

  'disk.error': (event, at) =>
    sentence`The ${event.call} call for ${code(event.file)}${place(at)} fails with ${code(event.code)}.`,
  'disk.rot': ({ file, offset }, at) =>
    sentence`One bit in byte ${offset} of ${code(file)}${place(at)} is ${FLIPPED}.`,

  'power.cut': (_, at) =>
    sentence`The power fails${place(at)}, and everything in memory is ${LOST}.`,
  'power.file'({ file, outcome, durableBytes, sectors }, at) {
    const subject = sentence`${code(file)}${place(at)}`;
    if (outcome === 'vanished')
      return sentence`${subject} is ${LOST}, because its name was not durable.`;
    if (outcome === 'returned')
      return sentence`${subject} reappears, because its deletion was not durable.`;
    const fates = listText([...new Set(sectors.map(({ fate }) => fate))]);
    const unsynced = fates ? ` Its unsynced sectors were ${fates}.` : '';
    return sentence`${subject} keeps its ${durableBytes} ${DURABLE} bytes.${unsynced}`;
  },
  'power.restored': (_, at) => `Power is restored${place(at)}. Only the files on disk remain.`,
};
