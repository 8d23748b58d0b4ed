// The files that only the storage workshop's project contains.

import judge from 'virtual:workshop-judge';
import types from './files/storage/ferrisdb.d.ts?raw';
import main from './files/storage/main.js?raw';
import readme from './files/storage/README.md?raw';

export const files = {
  'main.js': main,
  'judge.js': judge,
  'ferrisdb.d.ts': types,
  'README.md': readme,
};
