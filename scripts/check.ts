// npm run check -- [--lint]
//
// Checks the types, the lint rules and the conventions, and runs the quick unit tests. It needs no
// browser. With --lint, it checks only the lint rules and the formatting.

import { parseArguments } from './arguments.mjs';
import { limitNativeHeaps } from './memory.ts';
import { check, finish, runTests } from './test/commands.ts';

const LINT = ['biome check --error-on-warnings', 'prettier --check --cache src'];
/** These commands need .astro/types.d.ts, which `astro sync` or a build writes. */
const TYPES = [
  'svelte-check --tsconfig ./tsconfig.json --tsgo --fail-on-warnings --output human',
  'astro check --noSync --tsconfig tsconfig.astro.json --minimumFailingSeverity warning',
  'node node_modules/@typescript/native/bin/tsc -p tsconfig.package.json --noEmit',
  'node src/build/prebuild.mjs types && tsc -p tests/package/consumer/tsconfig.json',
  'svelte-check --workspace examples/todo --tsconfig ../../tests/examples/tsconfig.todo.json --fail-on-warnings',
];
/** Extended tests that an ordinary edit can break. */
const RULES = ['tests/conventions/', 'tests/site/chapters/step-code.extended.test.ts'];
const SLOW = '{cli,crash,damage,examples,fuzz,model,stress,swarm}';

export async function checkStatically(commands = [...TYPES, ...LINT]): Promise<void> {
  for (const command of commands) await check(command);
}

if (import.meta.main) {
  const { values } = parseArguments({ options: { lint: { type: 'boolean' } } });
  limitNativeHeaps();
  await checkStatically(values.lint ? LINT : ['astro sync', ...TYPES, ...LINT]);
  if (!values.lint) {
    await runTests('vitest', ['run', ...RULES], { tier: 'extended' });
    const omitted = [`--exclude=**/${SLOW}/**`, `--exclude=**/${SLOW}.*`, '--project=!browser*'];
    await runTests('vitest', ['run', ...omitted], { tier: 'default' });
  }
  finish();
}
