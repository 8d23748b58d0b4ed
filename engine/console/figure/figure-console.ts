// A figure on the page, for the devtools console.
//
//     f = await ferrisdb.figure()      the figure in view
//     f.actions()                      its buttons
//     f.act('Cut the power')           plays in the figure, and becomes part of its share link
//     f.scan()                         its database, at the step on display
//     f.server('B').files()
//
// A read works on a copy, so it never changes the figure's run.

import type { Database } from '../../api/database.ts';
import { type BytesLike, EncodingPair } from '../../api/encoding.ts';
import { open } from '../../api/open.ts';
import { boundsOf, type KeyRange } from '../../api/operations.ts';
import { FerrisError } from '../../base/errors.ts';
import { memoryFiles } from '../../env/files-memory.ts';
import type { ResultRow } from '../../sql/api/types.ts';
import { nameOf, type Server } from '../cluster-arguments.ts';
import { printHelp } from '../help.ts';
import { invalid, printTable } from '../messages.ts';
import { getText, printScan, type ScanArgument } from '../print-entries.ts';
import { type DumpOptions, type FileRow, findFile, printDump, printFiles } from '../print-files.ts';
import { type FigureDatabase, unreadable } from './copies.ts';
import {
  type ActionRow,
  actionForms,
  actionRows,
  findControl,
  writeAction,
} from './figure-actions.ts';
import { databasesOf } from './figure-databases.ts';
import type { FigureControl, FigureHandle, PageFigure } from './page-figure.ts';

/** The state that all consoles of one figure share. */
interface Connection {
  readonly figure: FigureHandle;
  readonly question: string;
  /** Resolves when the next call may start. Never rejects. */
  queue: Promise<unknown>;
}

/** The part of a figure that a console reads. */
interface Choice {
  readonly database?: number;
  readonly server?: Server;
}

/** One row of the `figures` table. */
export type FigureRow = Pick<PageFigure, 'id' | 'question'>;

const READ_ONLY = 'a figure can only be queried; change it with f.act, or use ferrisdb.sql';
const NO_DATABASE =
  'no database of this figure runs in the page at this step; f.state() returns what the figure draws';

export function printFigures(figures: readonly PageFigure[]): FigureRow[] {
  const rows = figures.map(({ id, question }) => ({ id, question }));
  printTable(numbered(rows), 'This page has no figures with playback controls.');
  return rows;
}

/**
 * Connects to the figure with this number or ID, or else to the one in view.
 * @throws FERRIS_NOT_FOUND
 */
export async function connectFigure(
  figures: readonly PageFigure[],
  which: unknown,
): Promise<FigureConsole> {
  const found = figures.find(({ id, formerIds = [], isInView }, index) =>
    which === undefined ? isInView : [id, ...formerIds, index + 1].includes(which),
  );
  if (found === undefined) {
    const choices = figures.map(({ id }) => `ferrisdb.figure('${id}')`).join(', ');
    const message = choices
      ? `there is no such figure; type ${choices}`
      : 'this page has no figures with playback controls; open a chapter, or type c = await ferrisdb.cluster()';
    throw new FerrisError('FERRIS_NOT_FOUND', message);
  }
  const { question } = found;
  const figure = await found.connect();
  const titles = await figure.inspect((systems) => databasesOf(systems).map(({ title }) => title));
  const title =
    figures.length > 1 ? `Figure ${figures.indexOf(found) + 1} of ${figures.length}` : 'Figure';
  console.info(`${title}: ${question}\n${contentsText(titles)}`);
  return new FigureConsole({ figure, question, queue: Promise.resolve() });
}

function contentsText([first, ...others]: readonly string[]): string {
  const calls = 'f.actions(), f.act(1), f.link() or f.help()';
  if (first === undefined)
    return `No database of this figure runs in the page at this step. Try f.state(), ${calls}.`;
  const several = others.length > 0 ? `${others.length + 1} databases. The first is ` : '';
  return `It has ${several}${first}. Try ${first.startsWith('files') ? 'f.files()' : 'f.scan()'}, ${calls}.`;
}

/** Keys the rows of a table from 1. */
function numbered<T>(rows: readonly T[]): Record<number, T> {
  return Object.fromEntries(rows.map((row, index) => [index + 1, row]));
}

/** The object that `ferrisdb.figure()` returns. */
export class FigureConsole {
  readonly #connection: Connection;
  readonly #figure: FigureHandle;
  readonly #choice: Choice;

  constructor(connection: Connection, choice: Choice = {}) {
    this.#connection = connection;
    this.#figure = connection.figure;
    this.#choice = choice;
  }

  /** Returns the figure's title. */
  static questionOf(figure: FigureConsole): string {
    return figure.#connection.question;
  }

  // Reads.

  /** Returns the value of a key as a string. */
  get(key: BytesLike): Promise<string | undefined> {
    return this.#onCopy((copy) => getText(copy, key), { gte: key, lte: key });
  }

  /** Prints and returns the entries in a range. A string argument is a prefix. */
  scan(options?: ScanArgument): Promise<[string, string][]> {
    const range = typeof options === 'string' ? { prefix: options } : options;
    return this.#onCopy((copy) => printScan(copy, options), range);
  }

  /** Runs a query, and prints and returns its rows. */
  sql(text: string | TemplateStringsArray, ...values: unknown[]): Promise<ResultRow[]> {
    return this.#onCopy(async (copy) => {
      const { SqlConsole } = await import('../sql-console.ts');
      return new SqlConsole(copy, READ_ONLY).run(text, values);
    });
  }

  files(): Promise<FileRow[]> {
    return this.#inOrder(async () => printFiles(await this.#inspect((one) => one.files())));
  }

  /** Prints the bytes of the file with this name, or of the last one whose name contains it. */
  dump(name: string, options?: DumpOptions): Promise<void> {
    return this.#inOrder(async () =>
      printDump(findFile(await this.#inspect((one) => one.files()), name), options),
    );
  }

  /** Returns a console that reads only this server. */
  server(server: Server): FigureConsole {
    if (server === undefined) throw invalid('server needs the name of a server');
    return new FigureConsole(this.#connection, { ...this.#choice, server });
  }

  /** Returns a console that reads another database, in a figure that compares several. */
  database(number: number): FigureConsole {
    if (!Number.isInteger(number)) throw invalid('databases are numbered from 1');
    return new FigureConsole(this.#connection, { ...this.#choice, database: number });
  }

  /** Returns the data that the figure draws, as a copy if possible. */
  state(): Promise<unknown> {
    return this.#inOrder(async () => {
      const { state } = this.#figure;
      try {
        return structuredClone(state);
      } catch {
        return state; // a lab's state can have functions or reactive proxies
      }
    });
  }

  // Actions.

  /** Prints and returns the figure's buttons and settings, and prints its other actions. */
  actions(): Promise<ActionRow[]> {
    return this.#inOrder(async () => {
      const rows = actionRows(this.#figure);
      printTable(numbered(rows), 'This figure has no buttons.');
      const forms = actionForms(this.#figure).map((form) => `\n  f.act(${form})`);
      const objects = forms.length > 0 ? `, or an action:${forms.join('')}` : '.';
      console.info(`f.act takes a number or a label from the table${objects}`);
      return rows;
    });
  }

  /**
   * Plays an action, and resolves with the last caption when it has finished. The calls that were
   * pasted with it wait for that, but calls that are typed while it plays do not.
   */
  act(action: number | string | object): Promise<string> {
    const connection = this.#connection;
    const result = this.#inOrder(async () => {
      const control = findControl(this.#figure, action);
      if (typeof action === 'object') await this.#checkNode(control);
      control.press();
      console.info(`Playing "${control.label}".`);
      if (connection.queue === queue) connection.queue = Promise.resolve();
      await this.#figure.played();
      return this.#figure.caption;
    });
    const { queue } = connection;
    return result;
  }

  /** Plays a write of a key, in a figure that takes the reader's keys. */
  async put(key: string, value: string): Promise<string> {
    return this.act(writeAction(this.#figure, 'put', { key, value }));
  }

  async delete(key: string): Promise<string> {
    return this.act(writeAction(this.#figure, 'delete', { key }));
  }

  /** Pauses the figure after a number of events, and returns its position and caption. */
  seek(position: number | 'start' | 'end'): Promise<string> {
    return this.#move(() => {
      const cursor = position === 'start' ? 0 : position === 'end' ? Infinity : position;
      if (typeof cursor !== 'number' || !(cursor >= 0))
        throw invalid("seek takes a number of events, 'start' or 'end'");
      return this.#figure.seek(cursor);
    });
  }

  /** Presses Step, which may begin the suggested action, and returns the position and caption. */
  step(): Promise<string> {
    return this.#move(() => this.#figure.step('forward'));
  }

  /** Presses Back, and returns the position and caption. */
  back(): Promise<string> {
    return this.#move(() => this.#figure.step('back'));
  }

  /** Returns the share link of the step on display. */
  link(): Promise<string> {
    return this.#inOrder(async () => {
      const link = this.#figure.link();
      if (link !== undefined) return link;
      throw new FerrisError(
        'FERRIS_UNSUPPORTED',
        'this figure has no share links; copy the URL of its page',
      );
    });
  }

  help(): void {
    printHelp('f');
  }

  #move(move: () => Promise<void>): Promise<string> {
    return this.#inOrder(async () => {
      await move();
      return `At ${this.#figure.position}. ${this.#figure.caption}`;
    });
  }

  #inOrder<T>(call: () => Promise<T>): Promise<T> {
    const result = this.#connection.queue.then(call);
    this.#connection.queue = result.catch(() => undefined);
    return result;
  }

  /** The simulator would silently ignore an action on a node that does not exist. */
  async #checkNode({ action = {} }: FigureControl): Promise<void> {
    if (!('node' in action)) return;
    const nodes = await this.#figure.inspect((systems) => databasesOf(systems)[0]?.nodes);
    if (nodes === undefined || nodes.includes(action.node as number)) return;
    throw invalid(`there is no such node; the nodes are ${nodes.map(nameOf).join(', ')}`);
  }

  #inspect<T>(read: (database: FigureDatabase, count: number) => T): Promise<T> {
    const { database: number = 1, server } = this.#choice;
    return this.#figure.inspect((systems) => {
      const all = databasesOf(systems, server);
      const database = all[number - 1];
      if (all.length === 0) throw new FerrisError('FERRIS_UNSUPPORTED', NO_DATABASE);
      if (database === undefined)
        throw invalid(`there is no database ${number}; the last is f.database(${all.length})`);
      if (server !== undefined && database.nodes === undefined)
        throw invalid(`this figure has ${database.title} and no servers; leave out server()`);
      return read(database, all.length);
    });
  }

  /** Copies the entries into a temporary database, which has all options of `scan` and runs SQL. */
  #onCopy<T>(read: (copy: Database<'utf8'>) => Promise<T>, range?: KeyRange): Promise<T> {
    return this.#inOrder(async () => {
      const contents = await this.#inspect((database, count) => ({ ...database.read(), count }));
      const { entries, origin, caveats = [], hasAll, count } = contents;
      if (hasAll && !hasAll(boundsOf(range ?? {}, EncodingPair.of({}))))
        throw unreadable('a range that this read needs has no running replica', 'other keys');
      const { position, isPlaying } = this.#figure;
      const which =
        count > 1 ? ` of f.database(${this.#choice.database ?? 1}), out of ${count},` : '';
      const playing = isPlaying ? ', during playback' : '';
      console.info([`${origin}${which} at ${position}${playing}.`, ...caveats].join(' '));
      const copy = await open({ files: memoryFiles(), encoding: 'utf8' });
      try {
        await copy.batch(entries.map(([key, value]) => ({ type: 'put', key, value })));
        return await read(copy);
      } finally {
        await copy.close();
      }
    });
  }
}
