// The file formats of import and export.

import { extname } from 'node:path';

export const FORMATS = ['jsonl', 'json', 'csv', 'tsv', 'ferrisdb'] as const;
export type Format = (typeof FORMATS)[number];

const EXTENSIONS: Record<string, Format> = {
  '.jsonl': 'jsonl',
  '.ndjson': 'jsonl',
  '.json': 'json',
  '.csv': 'csv',
  '.tsv': 'tsv',
  '.tab': 'tsv',
  '.ferrisdb': 'ferrisdb',
};

export function formatOfName(path: string): Format | undefined {
  return EXTENSIONS[extname(path).toLowerCase()];
}

/** The field that holds an entry's expiry time. No application's own data should have this name. */
export const EXPIRY_FIELD = 'ferrisdbExpiresMs';

/** Makes spreadsheets read a file as UTF-8. Programs that read a pipe do not expect it. */
export const BYTE_ORDER_MARK = '\ufeff';
