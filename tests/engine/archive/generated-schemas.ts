// Random schemas and histories for `copy-rows`. SQLite runs each statement first, and only the
// statements that it accepts become part of the case.

import type { Random } from '../../../engine/base/random.ts';
import { Sqlite } from '../../support/sqlite.ts';

export interface GeneratedTable {
  readonly name: string;
  readonly quoted: string;
  /** The quoted columns, except the generated one. */
  readonly columns: readonly string[];
  readonly key: readonly string[];
  readonly foreignKeys: { columns: string[]; parent: GeneratedTable; to: readonly string[] }[];
  create: string;
}

const NAMES = ['plain', 'select', 'two words', 'a"b', "it's; --", 'Größe'];
const ODD_COLUMNS = ['rowid', 'oid', '_rowid_', 'column1', 'order by', 'false'];
const VALUES = `NULL 1 1.0 '1' x'31' 'a' 'A' 'a'||char(32) '' x'' 'NULL' 0.1+0.2 5e-324 -9e999
  9007199254740993 9007199254740992 -9223372036854775808 char(0,13,10,39,119070)`.split(/\s+/);
const TYPES = ['', '', 'NUMERIC', 'COLLATE NOCASE', 'COLLATE RTRIM', 'DEFAULT 7', 'DATETIME'];
const CONFLICTS = ['', 'ON CONFLICT REPLACE', 'ON CONFLICT IGNORE'];
const ACTIONS = ['', 'ON DELETE CASCADE', 'ON DELETE SET NULL', 'DEFERRABLE INITIALLY DEFERRED'];
/** The definition of the column k, and the primary key if that is a separate clause. */
const KEYS: [definition: string, clause?: string][] = [
  ['INTEGER PRIMARY KEY'],
  ['INTEGER PRIMARY KEY AUTOINCREMENT'],
  ['TEXT NOT NULL', 'k'],
  ['TEXT COLLATE NOCASE', 'k'],
  ['REAL NOT NULL', 'k DESC'],
  ['', 'k'],
  ['INT NOT NULL', 'j DESC, k'],
  ['INT'],
  [''],
];

export class GeneratedCase {
  readonly tables: GeneratedTable[];
  readonly before = new Sqlite('PRAGMA foreign_keys = OFF');
  readonly live = new Sqlite('PRAGMA foreign_keys = OFF');
  /** The statements before the restored point, and after it. Foreign keys are off in both. */
  readonly setup: string[] = [];
  readonly later: string[] = [];
  readonly #random: Random;
  readonly #keys = new Map<GeneratedTable, (typeof KEYS)[number]>();

  constructor(random: Random) {
    this.#random = random;
    const first = random.below(NAMES.length - 1);
    this.tables = NAMES.slice(first, first + 1 + random.below(3)).map((name) => this.#table(name));
    for (const table of this.tables) this.#define(table);
    for (const table of this.tables) {
      this.before.exec(table.create);
      this.setup.push(table.create);
      for (let i = 0; i < 14; i++) {
        const insert = this.#insert(table);
        do attempt(this.before, this.setup, insert);
        while (random.chance(1, 3));
      }
    }
    this.live.exec(this.setup.join(';'));
    for (const table of this.tables) this.#damage(table);
  }

  #pick<T>(choices: readonly T[]): T {
    return choices[this.#random.below(choices.length)] as T;
  }

  #table(name: string): GeneratedTable {
    const key = this.#pick(KEYS);
    const odd = ODD_COLUMNS.filter(() => this.#random.chance(1, 2));
    const table: GeneratedTable = {
      name,
      quoted: quote(name),
      columns: ['k', 'j', 'u', 'p', 'q', 'v', ...odd.map(quote)],
      key: key[1]?.match(/[jk]/g) ?? (key[0].includes('KEY') ? ['k'] : []),
      foreignKeys: [],
      create: '',
    };
    this.#keys.set(table, key);
    return table;
  }

  #define(table: GeneratedTable): void {
    const [definition, clause] = this.#keys.get(table)!;
    const parts = [
      `k ${definition}`,
      `j INT NOT NULL ${this.#pick(CONFLICTS)} DEFAULT 1 CHECK (j > 0)`,
      `g INT AS (u + 1) ${this.#pick(['STORED', 'VIRTUAL'])} UNIQUE`,
      `u INT UNIQUE ${this.#pick(CONFLICTS)}`,
      ...table.columns.slice(3).map((name) => `${name} ${this.#pick(TYPES)}`),
    ];
    if (clause) parts.push(`PRIMARY KEY (${clause}) ${this.#pick(CONFLICTS)}`);
    for (const column of ['p', 'q']) {
      const parent = this.#pick(this.tables);
      const to = this.#pick([parent.key, parent.key, parent.key, ['u'], ['g']]);
      if (to.length === 0) continue;
      const columns = ['j', column].slice(-to.length);
      table.foreignKeys.push({ columns, parent, to });
      const target = to === parent.key ? parent.quoted : `${parent.quoted} (${to})`;
      parts.push(`FOREIGN KEY (${columns}) REFERENCES ${target} ${this.#pick(ACTIONS)}`);
    }
    const option = clause && this.#random.chance(1, 3) ? 'WITHOUT ROWID' : '';
    const index = `INDEX ${quote(`${table.name} index`)} ON ${table.quoted}`;
    const indexes = [
      `${index} (p, v DESC)`,
      `UNIQUE ${index} (v) WHERE j = 2`,
      `UNIQUE ${index} (u % 5, j)`,
    ];
    table.create = `CREATE TABLE ${table.quoted} (${parts.join(', ')}) ${option}; CREATE ${this.#pick(indexes)}`;
  }

  #insert(table: GeneratedTable): string {
    const [definition] = this.#keys.get(table)!;
    const number = (): string => `${1 + this.#random.below(6)}`;
    const any = (): string =>
      this.#pick([number(), number(), number(), `'${number()}'`, "'a'", "'A'", 'NULL']);
    const values = [
      /INT|REAL/.test(definition) ? number() : any(),
      this.#pick(['1', '1', '2']),
      ...[number(), any(), number()].map((value) => this.#pick([value, 'NULL'])),
      ...table.columns.slice(5).map(() => this.#pick(VALUES)),
    ];
    return `INSERT OR ABORT INTO ${table.quoted} (${table.columns}) VALUES (${values})`;
  }

  #damage(table: GeneratedTable): void {
    const { quoted, columns, create, key } = table;
    const run = (sql: string): void => attempt(this.live, this.later, sql);
    if (this.#random.chance(1, 5)) {
      this.later.push(`DROP TABLE ${quoted}`);
      this.live.exec(`DELETE FROM ${quoted}`);
      return;
    }
    run(`DELETE FROM ${quoted} WHERE ${this.#pick(['1', 'k % 2', 'k < 5', 'p NOTNULL'])}`);
    // An updated row without a key is recognized by its hidden ID, which the oracle does not model.
    const isRebuilt = this.#random.chance(1, 2);
    if (key.length > 0 || isRebuilt)
      run(
        `UPDATE OR ABORT ${quoted} SET v = ${this.#pick(['upper(v)', 'v + 0.0'])} WHERE v IN (1, 'a')`,
      );
    if (isRebuilt)
      run(`CREATE TABLE kept (${columns}); INSERT INTO kept SELECT ${key.length > 0 ? '' : 'DISTINCT'} ${columns} FROM ${quoted};
        DROP TABLE ${quoted}; ${create}; INSERT INTO ${quoted} (${columns}) SELECT * FROM kept; DROP TABLE kept`);
    while (this.#random.chance(1, 2)) run(this.#insert(table));
  }
}

function quote(name: string): string {
  return `"${name.replaceAll('"', '""')}"`;
}

function attempt(db: Sqlite, accepted: string[], sql: string): void {
  try {
    db.exec(sql);
    accepted.push(sql);
  } catch (error) {
    if (!String(error).includes('constraint failed')) throw error;
  }
}
