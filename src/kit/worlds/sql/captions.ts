// General captions for SQL events. A figure replaces those that it can explain more specifically.

import type { Source } from '../../../../engine/sql/requests.ts';
import type { Caption } from '../../play/caption.ts';
import { plural } from '../../ui/format.ts';
import type { SqlEvent } from './events.ts';

export function sqlCaption(event: SqlEvent): Caption {
  switch (event.type) {
    case 'sql.statement':
      return [`${event.who} runs `, { code: event.text }, '.'];
    case 'sql.read': {
      const verb = event.kind === 'get' ? 'looks up' : 'scans';
      return [
        `The statement ${verb} ${plural(event.keyCount, 'key')} in `,
        ...named(event.source),
        '.',
      ];
    }
    case 'sql.write':
      return [`The statement adds ${plural(event.writes.length, 'write')} to its transaction.`];
    case 'sql.result':
      if (event.columns.length > 0) return [`The query returns ${plural(event.rowCount, 'row')}.`];
      return event.changes > 0
        ? [`The statement changes ${plural(event.changes, 'row')}.`]
        : ['The statement succeeds.'];
    case 'sql.error':
      return [{ concept: 'corrupt', text: 'Error' }, `: ${event.message}`];
  }
}

function named({ kind, table, index = '' }: Source): Caption {
  switch (kind) {
    case 'table':
      return ['the table ', { code: table }];
    case 'index':
      return ['the index ', { code: index }];
    case 'schema':
      return ['the catalog, for the definition of ', { code: table }];
    case 'ids':
      return ['the ID counter of ', { code: table }];
  }
}
