// Descriptions of the events of a SQL connection (events.ts), for a scenario's `events`.

import type { Descriptions } from '../../kit/events/description.ts';
import { plural } from '../../kit/text/format.ts';
import { code, sentence } from '../../kit/text/sentence.ts';
import type { SqlEvent } from './events.ts';

export const SQL_EVENTS: Descriptions<SqlEvent> = {
  'sql.statement': ({ who, text }) => sentence`${who} runs ${code(text)}.`,
  'sql.read': ({ who, kind, keyCount, source }) =>
    `${who} ${kind === 'get' ? 'looks up' : 'scans'} ${plural(keyCount, 'key')} in the ${source.kind}.`,
  'sql.write': ({ who, writes }) =>
    `${who} writes ${plural(writes.length, 'key')}, but has not committed yet.`,
  'sql.result': ({ columns, rowCount, changes }) =>
    columns.length > 0
      ? `The query returns ${plural(rowCount, 'row')}.`
      : `The statement succeeds, and has changed ${plural(changes, 'row')}.`,
  'sql.error': ({ message }) => `The statement fails: ${message}.`,
};
