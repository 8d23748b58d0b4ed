// node scripts/models.mjs [--rules] [--only NAME] [TLC]
//
//   TLC       tla2tools.jar, or a directory of its classes. Default: the TLC environment variable.
//   --rules   removes each rule in turn, and compares the violations with the table in
//             engine/distributed/spec/README.md.
//   --only    runs only the configurations whose file names start with NAME.
//
// Checks the TLA+ models and prints one line for each. A configuration that says "breaks NAME"
// models a flawed protocol, and is expected to violate that invariant.

import { spawnSync } from 'node:child_process';
import { existsSync, globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { parseArgs } from 'node:util';

const SPEC = resolve(import.meta.dirname, '../engine/distributed/spec');
const TIMEOUT_MS = 15 * 60_000;

const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: { rules: { type: 'boolean', default: false }, only: { type: 'string', default: '' } },
});
const checker = positionals[0] ?? process.env.TLC ?? '';
if (!existsSync(checker)) {
  console.error(`${checker ? `There is no ${checker}.` : 'Say where TLC, the model checker, is:'}
  node scripts/models.mjs tla2tools.jar
The file is on the release page of github.com/tlaplus/tlaplus, and needs Java.
How to build it instead: engine/distributed/spec/README.md`);
  process.exit(2);
}

/** Returns TLC's output for a configuration, whose second line names its model. */
function runChecker(folder, config) {
  const scratch = mkdtempSync(join(tmpdir(), 'models-'));
  const configPath = join(scratch, 'model.cfg');
  writeFileSync(configPath, config);
  const model = /-config \S+ (\w+)/.exec(config)[1];
  const java = ['-XX:+UseParallelGC', '-cp', resolve(checker), 'tlc2.TLC', model];
  const options = ['-deadlock', '-noGenerateSpecTE', '-metadir', scratch, '-config', configPath];
  const { error, stdout } = spawnSync('java', [...java, ...options], {
    cwd: folder,
    encoding: 'utf8',
    maxBuffer: 2 ** 28,
    timeout: TIMEOUT_MS,
  });
  rmSync(scratch, { recursive: true });
  return error ? error.message : stdout;
}

/** Summarizes TLC's output deterministically, so that it can be compared. */
function verdictOf(output, config) {
  const [, broken] = /Invariant (\w+) is violated/.exec(output) ?? [];
  if (broken) return `breaks ${broken} in ${output.match(/^State \d+:/gm).length} states`;
  // TLC does not always name the property, and its trace is not minimal, so no length is compared.
  if (/Temporal propert.* violated/.test(output))
    return `breaks ${/PROPERTY (\w+)/.exec(config)[1]} forever`;
  const [, states] =
    /^\d+ states generated, (\d+) distinct states found, 0 states left/m.exec(output) ?? [];
  return states ? `holds in ${states} states, all there are` : `didn't end: ${output.slice(-300)}`;
}

function report(name, folder, config, expected) {
  if (!name.startsWith(values.only)) return;
  const verdict = verdictOf(runChecker(folder, config), config);
  const isRight = verdict.startsWith(expected);
  if (!isRight) process.exitCode = 1;
  console.log(`${isRight ? 'ok  ' : 'FAIL'} ${name}: ${verdict}`);
  if (!isRight) console.log(`     expected: ${expected}`);
}

function checkModels() {
  for (const path of globSync('**/*.cfg', { cwd: SPEC }).sort()) {
    const config = readFileSync(join(SPEC, path), 'utf8');
    report(path, dirname(join(SPEC, path)), config, /breaks \w+/.exec(config)?.[0] ?? 'holds');
  }
}

/** Matches a table row: configuration, `Bug`, rule, violated property and trace length. */
const ROW = /^\| (\w+\.cfg) \| (.+?) \| .+? \| (\w+) \| (\d+|forever) \|$/gm;

function checkRules() {
  for (const [, file, bug, broken, states] of readFileSync(
    join(SPEC, 'README.md'),
    'utf8',
  ).matchAll(ROW)) {
    const config = readFileSync(join(SPEC, file), 'utf8').replace('"none"', `"${bug}"`);
    const when = states === 'forever' ? states : `in ${states} states`;
    report(`${file}, ${bug}`, SPEC, config, `breaks ${broken} ${when}`);
  }
}

if (values.rules) checkRules();
else checkModels();
