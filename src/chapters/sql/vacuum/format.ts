// Quantities, as the drawings and the captions write them.

import { counted, grouped } from '../../../kit/text/format.ts';
import { PAGE_BYTES } from './heap.ts';

/** PostgreSQL's kB is 1,024 bytes. */
export const fileSize = (pages: number): string =>
  `${counted(pages, 'page')} (${grouped((pages * PAGE_BYTES) / 1024)} kB)`;
