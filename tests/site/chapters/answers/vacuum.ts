import { checkDesign, START } from '../../../../src/chapters/sql/vacuum/check.ts';
import type { Design } from '../../../../src/chapters/sql/vacuum/designs.ts';
import { answers, judged } from './table.ts';

export const heapOnly = answers<Design>({
  id: 'vacuum/heap-only',
  judge: (design) => judged(checkDesign(design)),
  right: {
    'an index on email, and a fifth of each page free': { fillfactor: 80, indexed: ['email'] },
  },
  wrong: {
    'the initial design': [START, '0 of 2,000 updates were heap-only'],
    'no index': [{ fillfactor: 80, indexed: [] }, 'scans all'],
    'an index on the updated column': [
      { fillfactor: 50, indexed: ['email', 'last_seen'] },
      '0 of 2,000 updates were heap-only',
    ],
    'too little free space': [{ fillfactor: 90, indexed: ['email'] }, 'index entries'],
    'too much free space': [{ fillfactor: 50, indexed: ['email'] }, 'fewer suffice'],
  },
});
