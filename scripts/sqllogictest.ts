// npm run sqllogictest -- [--analyze] PATH...
//
// Runs sqllogictest files against the SQL layer, each on a new database in memory.
//
// A path is a file, or a directory that is searched for *.test and *.test.gz files. The suite is
// not part of this repository; see https://sqlite.org/sqllogictest. The exit code is 1 if a result
// is wrong. Statements that are rejected as unsupported are counted separately. With --analyze,
// the queries run with fresh statistics.

import { existsSync, globSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { connect } from '../tests/engine/sql/query/connect.ts';
import { type Report, runScript } from '../tests/engine/sql/sqllogictest/runner.ts';
import { parseArguments, usageError } from './arguments.mjs';

const FAILURES_SHOWN_PER_FILE = 5;

function findFiles(path: string): string[] {
  if (!existsSync(path)) usageError(`${path} does not exist`);
  if (!statSync(path).isDirectory()) return [path];
  return globSync('**/*.test{,.gz}', { cwd: path }).map((name) => join(path, name));
}

function summarize({ queries, passed, failures }: Report): string {
  const wrong = failures.filter(({ kind }) => kind === 'wrong').length;
  const unsupported = failures.length - wrong;
  return `${passed} of ${queries} queries passed, ${wrong} wrong, ${unsupported} unsupported`;
}

const { values, positionals } = parseArguments({
  allowPositionals: true,
  options: { analyze: { type: 'boolean', default: false } },
});
const files = positionals.flatMap(findFiles).sort();
if (files.length === 0) usageError('no test files were found');

const total: Report = { queries: 0, passed: 0, failures: [] };
for (const file of files) {
  const bytes = readFileSync(file);
  const script = (file.endsWith('.gz') ? gunzipSync(bytes) : bytes).toString();
  const connection = connect('');
  const report = runScript(script, (sql) => connection.run(sql).rows, values.analyze);
  console.log(`${file}: ${summarize(report)}`);
  for (const { line, sql, message } of report.failures.slice(0, FAILURES_SHOWN_PER_FILE)) {
    console.log(`  line ${line}: ${sql}\n    ${message}`);
  }
  total.queries += report.queries;
  total.passed += report.passed;
  for (const failure of report.failures) total.failures.push(failure);
}
console.log(`total: ${summarize(total)}`);
if (total.failures.some(({ kind }) => kind === 'wrong')) process.exitCode = 1;
