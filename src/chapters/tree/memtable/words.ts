// Names of entries and files in the memtable figure.

import { listText } from '../../../kit/text/format.ts';
import { visible } from '../../../systems/store/lsm/words.ts';
import type { Row } from '../../../systems/store/tables.ts';

export const keyText = ({ key, end }: Pick<Row, 'key' | 'end'>): string =>
  end ? `${key} up to ${end}` : visible(key);

export const rowText = (row: Row): string => `${keyText(row)} ${row.value ?? 'deleted'}`;

export const logsText = (logs: readonly { number: number }[]): string =>
  logs.length === 1 ? `log ${logs[0]?.number}` : `${logs.length} logs`;

/** Joins up to three names, such as `table 4`, and counts a longer list. */
export const filesText = (names: readonly string[]): string =>
  names.length <= 3 ? listText(names) : `${names.length} files`;
