// Declares the commands and their options. Rarely used commands that are slow to load are imported
// on demand.

import { Command, InvalidArgumentError, Option } from 'commander';
import manifest from '../package.json' with { type: 'json' };
import { addClusterCommands } from './commands-cluster.ts';
import { backUp, restoreInto } from './copies.ts';
import { count, get, put, remove, scan } from './entries.ts';
import { FORMATS } from './formats.ts';
import type { Answer, Session } from './session.ts';
import { size, throwWithFlagNames, withLimitFlags, withMemoryFlag } from './sql/flags.ts';
import { compact, repairFiles, stats } from './upkeep.ts';
import { verify } from './verify.ts';

const EXAMPLES = `
Examples:
  ferrisdb data put order/1 "two coffees"
  ferrisdb data get order/1
  ferrisdb data scan --prefix order/ --json
  ferrisdb data import customers.csv
  ferrisdb data export copy.csv
  ferrisdb data import orders.csv --table orders
  ferrisdb data load shop.sqlite
  ferrisdb data sql "SELECT count(*) FROM orders"
  ferrisdb data                          start an interactive prompt
  ferrisdb cluster demo                  start a local three-server cluster
  ferrisdb --cluster 4501 get order/1    use a cluster instead of a directory
  ferrisdb serve --help                  show how to run a server
  ferrisdb recover --help                show how to recover a lost cluster
  ferrisdb archive --help                show how to find a commit in an archive

Exit codes: 0 success, 1 key not found or database damaged, 2 error.`;

/** Builds the parser for one invocation. */
export function programOf(session: Session, answer: Answer): Command {
  const program = new Command('ferrisdb DIR')
    .usage('[COMMAND] [OPTIONS]')
    .description('Reads and modifies the FerrisDB database in the directory DIR.')
    .version(manifest.version, '-V, --version')
    .helpCommand(false)
    .addHelpText('after', EXAMPLES)
    .configureOutput({ outputError: () => {} }) // call.ts prints errors, as JSON if requested
    .exitOverride();
  addEntryCommands(program, session, answer);
  addSqlCommands(program, session);
  addImportCommand(program, session);
  addCopyCommands(program, session);
  addRecoveryCommands(program, session, answer);
  addUpkeepCommands(program, session, answer);
  addClusterCommands(program, session);
  return program;
}

export const COMMANDS: readonly string[] = programOf(undefined as never, () => {}).commands.map(
  (command) => command.name(),
);

function addEntryCommands(program: Command, session: Session, answer: Answer): void {
  data(program.command('get <key>').description('print a value'))
    .option('--raw', 'print the exact bytes, without escapes or a newline')
    .action(async (key, options) => answer(await get(session, key, options)));
  data(program.command('put <key> [value]').description('set a key'))
    .usage('[options] KEY VALUE   (without VALUE it is read from standard input)')
    .option('--ttl <seconds>', 'expire the key after this many seconds', positive)
    .action((key, value, options) => put(session, key, value, options));
  ranged(data(program.command('delete [keys...]').description('delete keys or a range')))
    .addOption(new Option('--all', 'delete every key').conflicts(['prefix', 'from', 'to']))
    .action((keys, options) => remove(session, keys, options));
  ranged(data(program.command('scan').description('list keys and values in order')))
    .option('--limit <n>', 'list at most this many entries', positive)
    .option('--reverse', 'list in descending order')
    .option('--keys', 'omit the values')
    .action((options) => scan(session, options));
  ranged(data(program.command('count').description('count keys'))).action((options) =>
    count(session, options),
  );
}

function addSqlCommands(program: Command, session: Session): void {
  const sql = program
    .command('sql [statements]')
    .description('run SQL; without an argument, start a SQL prompt or read a piped script')
    .option('--encoding <name>', 'text encoding of a piped script; default: UTF-8')
    .option('--json', 'print each row as JSON')
    .action(async (statements, options) => {
      const { runSql } = await import('./sql/command.ts');
      await runSql(session, statements, options).catch(throwWithFlagNames);
    });
  const load = program
    .command('load <file>')
    .description('load a SQLite database file or dump, optionally gzipped; - is standard input')
    .option('--encoding <name>', 'text encoding of a dump; default: UTF-8')
    .option('--json', 'report as JSON')
    .action(async (file, options) => {
      const { loadFile } = await import('./sql/load.ts');
      await loadFile(session, file, options).catch(throwWithFlagNames);
    });
  for (const command of [sql, load]) {
    command
      .option('--flexible-types', 'in a load: let a column keep values of other types')
      .option('--skip-unsupported', 'in a load: omit rows and constraints that cannot be stored');
    withLimitFlags(command);
  }
}

function addImportCommand(program: Command, session: Session): void {
  const tableOption = new Option('--table <name>', 'import CSV or TSV as a SQL table');
  const command = program
    .command('import <file>')
    .description('import JSON Lines, JSON, CSV or TSV, optionally gzipped; - is standard input')
    .addOption(formatOption())
    .option(
      '--key <column>',
      "key column, nested field (a.b) or template ('user/{id}'); default: the first column",
    )
    .option('--value <column>', 'value column, field or template; default: the whole row as JSON')
    .option('--header <line>', 'line number of the header; 0 names the columns 1, 2, 3', lineNumber)
    .addOption(
      new Option('--footer <action>', 'what to do with totals or notes below a table').choices([
        'skip',
        'keep',
      ]),
    )
    .option(
      '--delimiter <character>',
      'cell delimiter, "tab" or "none"; default: detected',
      delimiter,
    )
    .option('--no-quotes', 'treat quotes in a table as ordinary characters')
    .option('--path <field>', 'location of the rows in a JSON document, such as data.items')
    .option('--map', 'import each field of a JSON object as a key and a value')
    .option('--verbatim', 'do not trim, normalize, unescape formulas or reformat JSON')
    .option('--encoding <name>', 'text encoding, such as windows-1252; default: UTF-8')
    .option('--replace', "delete the database's SQL tables if the input is an export with tables")
    .addOption(tableOption.conflicts(['key', 'value', 'path', 'map', 'replace']))
    .option(
      '--primary-key <column>',
      'with --table: a primary key column; can be repeated',
      collect,
    )
    .option('--text <column>', 'with --table: keep a column as TEXT; can be repeated', collect)
    .addOption(
      new Option('--decimal <mark>', 'with --table: the decimal mark; default: detected').choices([
        '.',
        ',',
      ]),
    )
    .option('--missing <text>', 'with --table: a cell that means NULL; can be repeated', collect)
    .option('--append', 'with --table: add the rows to an existing table')
    .option('--json', 'report as JSON')
    .action(async (file, options) => {
      if (options.table !== undefined)
        return (await import('./sql/import.ts'))
          .importTable(session, file, options)
          .catch(throwWithFlagNames);
      if (options.primaryKey || options.text || options.append)
        throw new InvalidArgumentError('--primary-key, --text and --append need --table');
      if (options.decimal || options.missing)
        throw new InvalidArgumentError('--decimal and --missing need --table');
      const { importFile } = await import('./import/import.ts');
      await importFile(session, file, options);
    });
  withLimitFlags(command);
}

function addCopyCommands(program: Command, session: Session): void {
  const layout = new Option(
    '--layout <name>',
    'entries: exact keys and values; rows: the fields of JSON values; default: rows if they contain the keys',
  );
  const dialect = new Option('--dialect <name>', 'for SQL: the target database; default: sqlite');
  const query = new Option('--query <select>', 'write the result of a query as CSV or TSV');
  const exporting = ranged(program.command('export [file]'))
    .description('write keys and values, SQL tables or a query result to a file')
    .addOption(formatOption('sql'))
    .addOption(layout.choices(['entries', 'rows']))
    .option('--delimiter <character>', 'cell delimiter for CSV; default: a comma', delimiter)
    .addOption(dialect.choices(['sqlite', 'postgresql']))
    .option('--table <name>', 'write this table or view; for SQL, can be repeated', collect)
    .addOption(query.conflicts(['table', 'dialect']))
    .option('--drop-expiry', 'write keys that expire as if they were permanent')
    .option('--force', 'replace the file')
    .option('--json', 'report as JSON')
    .action(async (file, options) => {
      const isSql = options.format ? options.format === 'sql' : /\.sql$/i.test(file ?? '');
      if (isSql || options.dialect || options.table || options.query !== undefined)
        return (await import('./sql/export.ts'))
          .exportTables(session, file, options)
          .catch(throwWithFlagNames);
      const { exportEntries } = await import('./export/export.ts');
      await exportEntries(session, file, options);
    });
  withMemoryFlag(exporting);
}

function addRecoveryCommands(program: Command, session: Session, answer: Answer): void {
  const follow = new Option(
    '--follow',
    'write an archive: a directory with a backup and every later commit',
  );
  program
    .command('backup <file>')
    .description('copy the whole database into one file; - is standard output')
    .addOption(follow.conflicts('force'))
    .option('--force', 'replace the file')
    .option('--json', 'report as JSON')
    .action(async (file, options) =>
      options.follow
        ? (await import('./archive.ts')).follow(session, file, options)
        : backUp(session, file, options),
    );
  program
    .command('restore <file>')
    .description('restore a backup or an archive into a new directory or an empty cluster')
    .option('--until <point>', 'for an archive: the last position, or time with a zone, to include')
    .option('--resume', 'on a cluster: finish an interrupted restore')
    .option('--skip-unsupported', 'on a cluster: omit entries that a cluster cannot store')
    .option('--advance-version', 'on a cluster: make new versionstamps sort after restored ones')
    .option('--json', 'report as JSON')
    .action((file, options) => restoreInto(session, file, options));
  program
    .command('copy-rows <dir>')
    .description('insert the rows of a restored directory that this database lacks')
    .requiredOption('--table <name>', 'a table to copy; can be repeated, in any order', collect)
    .option('--where <condition>', 'copy only the rows that satisfy this SQL condition')
    .option('--json', 'report as JSON')
    .action(async (directory, options) => {
      const { copyRows } = await import('./sql/copy-rows.ts');
      answer(await copyRows(session, directory, options));
    });
  addRetainCommand(program, session);
}

function addRetainCommand(program: Command, session: Session): void {
  program
    .command('retain')
    .description('show the status of the change log, turn it on or off, or set its limits')
    .option('--on', 'turn it on; a limit does so too')
    .option('--max-size <size>', 'discard old commits above this size; at first 1GiB', size)
    .option('--max-age <age>', 'discard commits after this time; at first 24h', duration)
    .addOption(
      new Option('--off', 'turn off and discard the log').conflicts(['on', 'maxSize', 'maxAge']),
    )
    .option('--json', 'report as JSON')
    .action(async (options) => (await import('./archive.ts')).retain(session, options));
}

function addUpkeepCommands(program: Command, session: Session, answer: Answer): void {
  const reporting = (name: string, description: string) =>
    program
      .command(name)
      .description(description)
      .option('--json', 'report as JSON')
      .hook('preAction', (command) => session.requireDirectory(command.name()));
  program
    .command('verify')
    .description("verify every checksum, or compare a cluster's replicas")
    .option('--json', 'report as JSON')
    .action(async (options) => answer(await verify(session, options)));
  reporting('repair', 'rebuild a damaged database from its readable data')
    .option('--force', 'give up files that are not recognized; copy the directory first')
    .action((options) => repairFiles(session, options));
  reporting('compact', 'merge all tables into one sorted run').action((options) =>
    compact(session, options),
  );
  reporting('stats', 'show entry counts and sizes').action((options) => stats(session, options));
  reporting('dump [file]', 'list the files of the database, or the bytes of one of them')
    .option('--blocks', 'print one line per part, without its bytes')
    .option('--max <lines>', 'stop after this many lines', positive)
    .action(async (file, options) => {
      const { dump } = await import('./dump.ts');
      await dump(session.directory, file, options);
    });
}

function formatOption(...others: string[]): Option {
  return new Option('--format <name>', 'default: from the file name').choices([
    ...FORMATS,
    ...others,
  ]);
}

function collect(value: string, earlier: readonly string[] = []): string[] {
  return [...earlier, value];
}

/** Adds the options of commands that accept or print data. */
function data(command: Command): Command {
  return command
    .option('--hex', 'read and print keys and values as hexadecimal')
    .option('--json', 'print JSON');
}

function ranged(command: Command): Command {
  return command
    .option('--prefix <text>', 'only keys with this prefix')
    .option('--from <key>', 'start of the range (inclusive)')
    .option('--to <key>', 'end of the range (exclusive)');
}

function positive(given: string): number {
  const number = Number(given);
  if (number > 0) return number;
  throw new InvalidArgumentError('It must be a positive number.');
}

function duration(given: string): number {
  const [, digits, unit = ''] = /^(\d+)([smhd])$/.exec(given) ?? [];
  const ms = Number(digits) * ({ s: 1e3, m: 60e3, h: 3600e3, d: 86_400e3 }[unit] ?? 0);
  if (Number.isSafeInteger(ms) && ms > 0) return ms;
  throw new InvalidArgumentError('It must be a positive integer and a unit: 90s, 30m, 24h or 7d.');
}

function lineNumber(given: string): number {
  const number = Number(given);
  if (Number.isSafeInteger(number) && number >= 0) return number;
  throw new InvalidArgumentError('It must be a nonnegative integer.');
}

function delimiter(given: string): string {
  if (given === 'tab' || given === '\\t') return '\t';
  if (given !== '' && !/["\r\n\ufeff]/.test(given)) return given;
  throw new InvalidArgumentError('It cannot be empty, or contain a quote or a line break.');
}
