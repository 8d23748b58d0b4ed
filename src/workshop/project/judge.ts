// The entry point of judge.js in a downloaded storage project. It exports the workshop's judge, and
// what main.js needs to run the store on real files. judge-text.mjs bundles it.

import { readFileSync } from 'node:fs';
import { registerHooks } from 'node:module';
import { nodeFiles } from '../../../engine/node.ts';
import { fileText } from '../../kit/engine.ts';
import { describeEvent } from '../../kit/events/describe.ts';
import { captionText } from '../../kit/text/caption.ts';
import type { RecordedRun } from '../../tools/runner/recorded-run.ts';
import { scenarioOf } from '../../tools/runner/run/scenario.ts';
import { toJavaScript } from '../../tools/runner/to-javascript.ts';
import { harnessOf, STEPS } from '../checks/harness.ts';
import { judgeFile, type Workshop } from './judge-file.ts';

export { nodeFiles };

const STORAGE: Workshop = {
  kind: 'storage',
  stepCount: STEPS,
  harnessOf,
  describeFailure: ({ run }, code) => run && describeRun(run, code),
};

export function judge(folder: string, step: number): Promise<boolean> {
  return judgeFile(STORAGE, folder, step);
}

/** Makes later imports accept the same TypeScript as the workshop. Node.js alone rejects enums. */
export function supportTypeScript(): void {
  registerHooks({
    load(url, context, nextLoad) {
      if (!url.endsWith('.ts')) return nextLoad(url, context);
      const read = toJavaScript(fileText(readFileSync(new URL(url)), { name: url }));
      if ('message' in read) throw new Error(`${read.message} (${url}:${read.line})`);
      return { format: 'module', source: read.code, shortCircuit: true };
    },
  });
}

/** Formats a run's events as captions, each below the line of code that caused it. */
function describeRun(run: RecordedRun, code: string): string {
  const scenario = scenarioOf(run);
  const entries = run.map(({ event }, index) => ({ index, node: 0, timeTicks: 0, event }));
  const lines = code.split('\n');
  let state = scenario.initial;
  let shown: number | undefined;
  const text = entries.flatMap((entry) => {
    const line = run[entry.index]?.line;
    state = scenario.project(state, entry);
    const sentence = `    ${captionText(describeEvent(entry, entries, scenario, () => state))}`;
    if (line === undefined || line === shown) return [sentence];
    shown = line;
    return [`${String(line).padStart(4)}  ${lines[line - 1]?.trim()}`, sentence];
  });
  return text.join('\n');
}
