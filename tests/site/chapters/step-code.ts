// Checks the code that each step of a figure names, in many histories.

import { expect } from 'vitest';
import { missingPhrases } from '../../../src/kit/play/check-scenario.ts';
import type { AnyScenario } from '../../../src/kit/play/scenario.ts';
import { captionText } from '../../../src/kit/text/caption.ts';
import type { CodeEngine } from '../../../src/tools/code/protocol.ts';
import { codeOfSteps, type StepCode } from '../../../src/tools/code/step-code.ts';
import { opened } from '../tools/code/replays.ts';
import { type Actions, buttonHistories, played } from './button-histories.ts';

/** `histories/PAGE.ts` lists whole histories for the controls that are not the scenario's buttons. */
const extraHistories = import.meta.glob<(scenario: AnyScenario) => readonly Actions[]>(
  './histories/*.ts',
  { import: 'default' },
);

function faultOf(code: StepCode): string | undefined {
  if (code.kind === 'unnamed') return 'names no code';
  if (code.kind === 'missed') return `names ${code.name}, which is unknown or was not hit`;
  if (code.kind === 'idle') return undefined;
  const { call, breakpoint } = code;
  if (breakpoint.line && call.values.length < breakpoint.values.length)
    return `has a value that cannot be read in ${call.symbol}`;
  const object = call.values.find(({ text }) => text.includes('{…}'));
  return object && `shows the object ${object.label}, instead of one of its fields`;
}

async function textOf(engine: CodeEngine, code: StepCode): Promise<string> {
  if (code.kind !== 'call') return code.kind === 'idle' ? code.reason : `FAULT: ${faultOf(code)}`;
  const { symbol, node, decidingLines, outcomes, values } = code.call;
  const lines = (await engine.sourceOf(code.call)).text.split('\n');
  const deciding = decidingLines.map(
    (line) => `${lines[line]?.trim()}${line in outcomes ? ` [${outcomes[line]}]` : ''}`,
  );
  const shown = values.map(({ label, text }) => `${label} = ${text}`).join('; ');
  const place = `${symbol}${node ? ` on node ${node}` : ''}: ${deciding.join(' ')}`;
  return [place, shown, code.breakpoint.note ?? []].flat().join('\n    ');
}

/** Returns the functions that the steps show. */
export async function checkStepCode(page: string, scenario: AnyScenario): Promise<string[]> {
  const engine = await opened(scenario.id);
  const extra = await extraHistories[`./histories/${page.split('/')[1]}.ts`]?.();
  const shown = new Set<string>();
  const faults = new Map<string, string>();
  const story = new Map<string, string>();
  for (const actions of [...buttonHistories(scenario), ...(extra?.(scenario) ?? [])]) {
    const { result, steps: stepsOf } = played(scenario, actions);
    const steps = stepsOf();
    for (const fault of missingPhrases(scenario, result)) faults.set(fault, fault);
    for (const [nth, code] of (await codeOfSteps(engine, result, steps)).entries()) {
      const caption = captionText(steps[nth]!.caption);
      const fault = faultOf(code);
      const kind = `${caption.replace(/\d+|\b[A-H]\b/g, '')} ${fault}`;
      if (fault) faults.set(kind, `“${caption}” ${fault}`);
      if (code.kind === 'call') shown.add(code.call.symbol);
      if (!story.has(kind)) story.set(kind, `${caption}\n    ${await textOf(engine, code)}\n`);
    }
  }
  if (process.env['SHOW_CODE']) process.stdout.write(`# ${page}\n${[...story.values()].join('')}`);
  expect([...faults.values()]).toEqual([]);
  return [...shown];
}
