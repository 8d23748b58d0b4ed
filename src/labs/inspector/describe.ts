// Describes any file that the site offers for download, whether or not the engine wrote it.

import { describeAnyFile, type describeFile, previewText } from '../../kit/engine.ts';

const OTHER_FILES: readonly (readonly [start: RegExp, kind: string])[] = [
  [/^.PNG\r\n/, 'a PNG image'],
  [/^PK[^\P{Cc}\s]{2}/u, 'a ZIP archive'],
  [/^\{\s*"format":\s*"ferrisdb progress"/, 'your saved progress, as JSON text'],
  [/^[\P{Cc}\s]+$/u, 'text, not a database file'],
];

export const describe: typeof describeFile = (path, bytes, options) => {
  const name = path.slice(path.lastIndexOf('/') + 1);
  const whole = describeAnyFile(name, bytes, options);
  if (whole.name !== 'bytes') return whole;
  const start = previewText(bytes.subarray(0, 1024));
  const other = name === 'receipts' ? 'the receipts of a shared database’s writes' : undefined;
  const kind = other ?? OTHER_FILES.find(([pattern]) => pattern.test(start))?.[1];
  return { ...whole, name: kind ?? 'not a database file', doc: 'this format is not decoded' };
};
