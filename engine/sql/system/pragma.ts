// The PRAGMA statement. SQLite ignores a pragma that it does not know, but here such a pragma is
// rejected, because it might have changed the results of later statements.

import type { SqlContext } from '../context.ts';
import { unsupported } from '../errors.ts';
import type { Steps } from '../requests.ts';
import { optimize } from '../statistics/analyze.ts';
import type { Pragma } from '../syntax/ast.ts';
import type { ViewPlanner } from '../table-function.ts';
import type { Row } from '../values/value.ts';
import { CHECK_REPORTS } from './checks.ts';
import type { Report } from './report.ts';
import { SCHEMA_REPORTS } from './schema-reports.ts';
import { changeSetting, READABLE_SETTINGS, REPORTED_TUNING, readSetting } from './settings.ts';
import { STATISTICS_REPORT } from './statistics.ts';

/** The pragmas that return rows, by name. A setting reports its value. */
export const REPORTS: ReadonlyMap<string, Report> = new Map([
  ...Object.entries(SCHEMA_REPORTS),
  ...Object.entries(CHECK_REPORTS),
  ['statistics', STATISTICS_REPORT],
  ...READABLE_SETTINGS.map((name): [string, Report] => [name, settingReport(name)]),
  ['database_list', constant(['seq', 'name', 'file'], [0n, 'main', ''])],
  ['collation_list', constant(['seq', 'name'], [0n, 'RTRIM'], [1n, 'NOCASE'], [2n, 'BINARY'])],
  ['optimize', constant(['optimize'])],
  // The store maintains its files itself, so these commands have nothing to do.
  ['incremental_vacuum', constant([])],
  ['shrink_memory', constant([])],
  ['wal_checkpoint', constant(['busy', 'log', 'checkpointed'], [0n, 0n, 0n])],
]);

/** Reports whether a pragma changes a setting. Any other pragma only reads. */
export function changesSetting({ name, argument }: Pragma): boolean {
  return argument !== undefined && (READABLE_SETTINGS.includes(name.key) || !REPORTS.has(name.key));
}

/** Runs a pragma, yields its rows to the driver, and returns the names of its columns. */
export function* runPragma(
  pragma: Pragma,
  context: SqlContext,
  planView: ViewPlanner,
): Steps<string[]> {
  const { name, argument } = pragma;
  if (changesSetting(pragma)) {
    yield* changeSetting(context, name.key, argument as string, name.span);
    if (!REPORTED_TUNING.has(name.key)) return [];
  }
  // In SQLite's bit mask, 2 selects ANALYZE, and 1 only lists what would be done.
  if (name.key === 'optimize' && (Number(argument ?? 2) & 3) === 2) yield* optimize(context);
  const report = REPORTS.get(name.key);
  if (report === undefined) throw unsupported(`reading PRAGMA ${name.text}`, name.span);
  const columns = [...report.columns];
  const rows = yield* report.rows(context, argument, planView);
  if (rows.length > 0) yield { kind: 'rows', columns, rows };
  return columns;
}

function settingReport(name: string): Report {
  return {
    columns: [name === 'busy_timeout' ? 'timeout' : name],
    *rows(context) {
      return [[yield* readSetting(context, name)]];
    },
  };
}

function constant(columns: string[], ...rows: Row[]): Report {
  return {
    columns,
    *rows() {
      return rows.map((row) => [...row]);
    },
  };
}
