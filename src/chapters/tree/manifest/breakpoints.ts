// The code behind the steps of the manifest figure.

import { type Breakpoints, labeled, plain } from '../../../kit/play/breakpoint.ts';

const APPLY = { path: 'engine/lsm/manifest/manifest.ts', symbol: 'Manifest.apply' };
const numbers = (tables: string) => labeled(tables, `${tables}.map(({ number }) => number)`);
const OBSOLETE_FILES = 'engine/lsm/obsolete-files.ts';
/** The source of a function that names a file as the drawing does. */
const FILE = "(name) => Object.values(parseFileName(name)).join(' ')";
const EDIT = [numbers('edit.added'), 'edit.removed', numbers('version.tables')];

export default {
  'manifest.edit': { ...APPLY, line: 'this.#writer.append(', values: EDIT },
  newManifest: {
    ...APPLY,
    line: 'this.#begin(version, lineage)',
    note: '#begin() writes the table list to a new manifest, and then a superblock that references it.',
    values: [
      plain('this.#writer', "this.#writer ? 'open' : 'undefined'"),
      numbers('version.tables'),
    ],
  },
  flushed: {
    path: 'engine/lsm/table/writer.ts',
    symbol: 'TableWriter.finish',
    line: 'this.#file.sync()',
    note: 'The file is complete, but no edit has added it yet.',
    values: [labeled('table', 'this.number')],
  },
  'manifest.load': {
    path: APPLY.path,
    symbol: 'load',
    line: 'const tables',
    note: 'version, the table list, is the result of applying each edit in order.',
    values: ['tables'],
  },
  'file.delete': {
    path: OBSOLETE_FILES,
    symbol: 'ObsoleteFiles.#delete',
    line: 'files.delete(name)',
    values: [plain('name', `(${FILE})(name)`), plain('obsolete files', `this.#names.map(${FILE})`)],
  },
  obsolete: {
    path: OBSOLETE_FILES,
    symbol: 'ObsoleteFiles.#obsolete',
    line: 'files.list()',
    note: 'inUse has the tables of the current list and of open scans. Other tables are garbage.',
    values: [labeled('inUse', '[...inUse]'), 'return'],
  },
  'client.scan': {
    path: 'engine/lsm/reader.ts',
    symbol: 'Reader.scan',
    line: 'this.#runs.pin(set)',
    values: [labeled('set.tables', 'set.tables.map(({ record }) => record.number)')],
  },
} satisfies Breakpoints;
