// Types for the parts of better-sqlite3 used here. The package includes none.

declare module 'better-sqlite3' {
  type Value = Uint8Array | number | string | undefined;

  export interface Statement {
    run(...values: Value[]): unknown;
    get(...values: Value[]): unknown;
    all(...values: Value[]): unknown[];
    /** Returns only the first column of each row. */
    pluck(): this;
    /** Returns rows as arrays. */
    raw(): this;
  }

  export default class Database {
    constructor(file: string);
    exec(sql: string): void;
    pragma(text: string, options: { simple: true }): unknown;
    prepare(sql: string): Statement;
    close(): void;
  }
}
