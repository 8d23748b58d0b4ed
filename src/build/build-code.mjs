// Builds the instrumented engine and the scenarios into dist/, for prebuild.mjs. The layout is
// described by `ScenarioIndex` in src/tools/code/connect.ts, and the design in docs/decisions/0057.

import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, relative, resolve } from 'node:path';
import { build } from 'rolldown';
import { MUTANTS } from '../../mutants/engine/mutants.ts';
import { STORAGE_MUTANTS } from '../../mutants/engine/storage.ts';
import { TRANSACTION_MUTANTS } from '../../mutants/engine/transactions.ts';
import { checks, target, treeshake } from '../../scripts/build/target.mjs';
import { scenariosIn } from '../kit/play/scenario.ts';
import { loaderOf } from '../tools/code/connect.ts';
import { instrument } from '../tools/code/instrument.ts';
import { declarationsIn, findDeclaration, textOf } from '../tools/code/symbols.ts';
import { breakpoints, tableFor } from './breakpoint-tables.mjs';
import { completionsOf } from './completions.ts';
import { engineWithout } from './engine-without.mjs';
import { findFiles } from './find-files.mjs';
import { trialFiles } from './instrumented-files.mjs';
import { packagesIn } from './notices.mjs';
import { checkFiles } from './type-checker.ts';

const SESSION = 'src/tools/code/session.ts';
const COMPILER = 'src/tools/code/instrument.ts';
const LINKER = resolve('src/tools/code/probes.ts');
const LABS = [
  'src/labs/challenges/all-scenarios.ts',
  'src/labs/transactions/scenario.ts',
  'src/labs/world/scenario.ts',
  'src/labs/world/swarm.ts',
  'src/systems/store/lsm/scenario.ts',
];

const read = (path) => readFileSync(path, 'utf8');
const pathOf = (id) => relative('.', id).replaceAll('\\', '/');

const instrumented = Map.groupBy(breakpoints, ({ path }) => path);
const scenarioFiles = [...findFiles('src/chapters/**/{,*-}scenario.ts'), ...LABS];
const trials = trialFiles('.');

const { output } = await build({
  input: [SESSION, COMPILER, ...scenarioFiles, ...trials].toSorted(),
  tsconfig: false,
  write: false,
  platform: 'browser',
  treeshake,
  transform: { target, define: { 'import.meta': '{}' } },
  checks: { ...checks, ineffectiveDynamicImport: false },
  plugins: [
    engineWithout(),
    {
      name: 'instrument',
      transform: {
        filter: { id: /\.ts$/ },
        handler(source, id) {
          const own = instrumented.get(pathOf(id));
          return own && instrumentedModule(pathOf(id), source, own);
        },
      },
    },
  ],
  output: {
    format: 'cjs',
    exports: 'named',
    minify: true,
    entryFileNames: '[hash].js',
    chunkFileNames: '[hash].js',
  },
});

const chunks = new Map(output.map((chunk) => [chunk.fileName, chunk]));
for (const { fileName, code } of output) write(fileName, code);
write('code.packages', packagesIn(output));

// The IDs of scenarios and the contents of trials are known only after evaluating them.
const codes = output.map(({ fileName, code }) => [fileName, code]);
const load = new Function(`${loaderOf(codes)} return load;`)();
const exportsOf = (path) => load(chunksOf(path)[0]);

const sourceNames = new Map([...instrumented.keys()].map((path) => [path, writeSource(path)]));
const editableFiles = checkFiles(trials.map((path) => exportsOf(path).trial.editable.path));
const trialOf = new Map(trials.map((path) => [exportsOf(path).trial.scenario.id, path]));
for (const path of scenarioFiles)
  for (const { id } of scenariosIn(Object.values(exportsOf(path)).flat())) {
    const trial = trialOf.get(id);
    const table = tableFor(path);
    const index = {
      ...table,
      session: chunksOf(SESSION),
      compiler: trial ? chunksOf(COMPILER) : [],
      scenario: chunksOf(path),
      ...(trial && {
        trial: chunksOf(trial),
        editable: editableOf(exportsOf(trial).trial, table.opening),
      }),
      sources: Object.fromEntries(sourceNames),
    };
    write(`${id}.json`, JSON.stringify(index));
  }

/**
 * Omits what an edit of the engine has outdated, so that the Code panel still works under the
 * development server. The warning fails `npm test`.
 */
function withoutOutdated(items, use) {
  return items.filter((item) => {
    try {
      use(item);
      return true;
    } catch (error) {
      console.warn(error.message);
      return false;
    }
  });
}

function instrumentedModule(path, source, own) {
  const moduleWith = (some) => instrument(path, source, some, LINKER).module;
  try {
    return moduleWith(own);
  } catch {
    return moduleWith(withoutOutdated(own, (one) => moduleWith([one])));
  }
}

function write(name, text) {
  mkdirSync(dirname(`dist/${name}`), { recursive: true });
  writeFileSync(`dist/${name}`, text);
}

/** Returns the chunk of an entry point, followed by every chunk that it imports. */
function chunksOf(path) {
  const entry = output.find((chunk) => chunk.isEntry && pathOf(chunk.facadeModuleId) === path);
  const names = new Set([entry.fileName]);
  for (const name of names) for (const next of chunks.get(name).imports) names.add(next);
  return [...names];
}

function writeSource(path) {
  const text = read(path);
  const lines = declarationsIn(text).map((one) => [one.symbol, [one.firstLine, one.lastLine]]);
  const json = JSON.stringify({ text, symbols: Object.fromEntries(lines) });
  const name = `sources/${createHash('sha256').update(json).digest('hex').slice(0, 10)}.json`;
  write(name, json);
  return name;
}

/** @param {import('../kit/play/trial.ts').AnyTrial} trial */
function editableOf({ editable: { path, symbol }, experiments, checks }, opening) {
  if (opening?.path !== path || opening.symbol !== symbol)
    throw new Error(`${symbol} is editable, so the chapter's first breakpoint must be in it`);
  const declaration = findDeclaration(read(path), { path, symbol });
  const text = textOf(read(path), declaration);
  const mutate = (name) => {
    const mutant = [...MUTANTS, ...STORAGE_MUTANTS, ...TRANSACTION_MUTANTS].find(
      (one) => one.name === name,
    );
    if (!mutant) throw new Error(`mutant "${name}" not found in mutants/engine`);
    return mutant.edits.reduce((edited, { file, find, replace }) => {
      if (file !== path || !edited.includes(find))
        throw new Error(`mutant "${name}" has an edit outside ${symbol} in ${path}`);
      return edited.replace(find, () => replace);
    }, text);
  };
  const current = withoutOutdated(experiments, ({ mutant }) => mutate(mutant));
  const names = JSON.stringify(completionsOf(editableFiles, { path, symbol }));
  const namesFile = `names/${createHash('sha256').update(names).digest('hex').slice(0, 10)}.json`;
  write(namesFile, names);
  return {
    path,
    symbol,
    text,
    breakpoint: { path, symbol, id: opening.id, values: opening.values },
    firstLine: declaration.firstLine,
    checks,
    namesFile,
    experiments: current.map(({ label, mutant }) => ({ label, text: mutate(mutant) })),
  };
}
