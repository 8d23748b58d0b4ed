// Lists a figure's actions, and finds the one that the reader has named.

import { FerrisError } from '../../base/errors.ts';
import { TICKS_PER_MS } from '../../env/program.ts';
import { checkFieldsUsed, nodeNamed, withNodeIds } from '../cluster-arguments.ts';
import { invalid } from '../messages.ts';
import type { FigureControl, FigureHandle } from './page-figure.ts';

/** One row of the `actions` table. */
export interface ActionRow {
  readonly label: string;
  /** The argument of `act` that has the same effect, as code. */
  readonly action?: string;
  readonly unavailable?: string;
}

/** The virtual time that follows an action on a cluster, so that its effect is visible. */
const FOR_TICKS = 400 * TICKS_PER_MS;

/** The simulator has too many actions for a table. These are listed if a figure accepts them. */
const CLUSTER_SAMPLES: readonly object[] = [
  ...['crash', 'restart', 'pause', 'resume', 'isolate'].map((verb) => ({ do: verb, node: 'A' })),
  { do: 'heal' },
  { do: 'run', ticks: FOR_TICKS },
  { do: 'put', client: 'k', key: 'crab', value: 'orange' },
  { do: 'command', node: 'k', command: { run: 'put', key: 'crab', value: 'orange' } },
];

export function actionRows(figure: FigureHandle): ActionRow[] {
  return figure.controls().map(({ label, action, unavailable }) => ({
    label,
    ...(action && { action: codeOf(action) }),
    ...(unavailable && { unavailable }),
  }));
}

/** Returns the forms of the actions that `act` accepts as objects. */
export function actionForms(figure: FigureHandle): string[] {
  const { fields } = figure;
  if (fields !== undefined) return Object.keys(fields).map((verb) => formOf(figure, verb));
  const accepted = CLUSTER_SAMPLES.filter((sample) => parse(figure, sample) !== undefined);
  // A Raft client has `put`, and accepts no such command.
  const hasPut = accepted.some((sample) => 'client' in sample);
  return accepted.filter((sample) => !(hasPut && 'command' in sample)).map(codeOf);
}

function formOf({ fields, samples }: FigureHandle, verb: string): string {
  const sample = samples.find((action) => Reflect.get(action, 'do') === verb);
  if (sample !== undefined) return codeOf(sample);
  const required = Object.entries(fields?.[verb] ?? {})
    .filter(([, isValid]) => !isValid(undefined))
    .map(([name, { values }]) => `${name}: ${values ? codeOf(values[0]) : '…'}`);
  return `{ ${[`do: '${verb}'`, ...required].join(', ')} }`;
}

/**
 * Returns the control for a number in the list, a label or part of one, or an action.
 * @throws FERRIS_INVALID_ARGUMENT; FERRIS_UNSUPPORTED if it is unavailable at this step
 */
export function findControl(figure: FigureHandle, given: unknown): FigureControl {
  const isAction = typeof given === 'object' && given !== null;
  const control = isAction ? controlForAction(figure, given) : namedControl(figure, given);
  if (control.unavailable === undefined) return control;
  const message = `"${control.label}" is unavailable at this step. ${control.unavailable} Choose another of f.actions(), or move with f.seek`;
  throw new FerrisError('FERRIS_UNSUPPORTED', message);
}

/**
 * Returns the action with which a figure puts or deletes a key. A store, a Raft cluster and a
 * distributed database each have their own form.
 * @throws FERRIS_UNSUPPORTED if the figure has no such action
 */
export function writeAction(
  figure: FigureHandle,
  run: 'put' | 'delete',
  fields: { readonly key: unknown; readonly value?: unknown },
): object {
  if (!Object.values(fields).every((field) => typeof field === 'string'))
    throw invalid('a key and a value must be a string');
  const own = { do: run, ...fields };
  const command = { do: 'command', node: 'k', command: { run, ...fields } };
  const accepted = [own, { ...own, client: 'k' }, command].find((one) => parse(figure, one));
  // `findControl` then names the field that the figure rejects.
  if (accepted ?? figure.fields?.[run]?.['key']) return accepted ?? own;
  const message = `this figure cannot ${run} that key; f.actions() lists what it can do, and the storage lab takes any key`;
  throw new FerrisError('FERRIS_UNSUPPORTED', message);
}

function namedControl(figure: FigureHandle, given: unknown): FigureControl {
  const controls = figure.controls();
  const typed = typeof given === 'string' ? folded(given) : '';
  const namesOf = ({ label, alias = label }: FigureControl) => [label, alias].map(folded);
  const matching = controls.filter(
    (control) => typed !== '' && namesOf(control).some((name) => name.includes(typed)),
  );
  const found =
    (typeof given === 'number' ? controls[given - 1] : undefined) ??
    matching.find((control) => namesOf(control).includes(typed)) ??
    (matching.length === 1 ? matching[0] : parse(figure, { do: given }));
  if (found !== undefined) return found;
  const choices = (matching.length > 1 ? matching : controls).map(({ label }) => label);
  const calls = choices.map((label) => `f.act(${JSON.stringify(label)})`).join(', ');
  const problem = matching.length > 1 ? 'several actions match' : 'there is no such action';
  throw invalid(`${problem}; type ${calls || 'f.actions()'}`);
}

/** Labels have typographic apostrophes, which are hard to type. */
function folded(label: string): string {
  return label.trim().toLowerCase().replaceAll('’', "'");
}

function controlForAction(figure: FigureHandle, given: object): FigureControl {
  const control = parse(figure, given);
  if (control !== undefined) {
    if (control.action !== undefined) checkFieldsUsed(given, control.action);
    return control;
  }
  const values = withNodeIds(given, nodeNamed) as Record<string, unknown>;
  const verb = String(values['do']);
  const fields = figure.fields && Object.hasOwn(figure.fields, verb) ? figure.fields[verb] : {};
  const [name, guard] =
    Object.entries(fields ?? {}).find(([field, isValid]) => !isValid(values[field])) ?? [];
  if (name === undefined) {
    const forms = actionForms(figure).join(', ') || 'a label from f.actions()';
    throw invalid(`this figure has no such action; f.act takes ${forms}`);
  }
  const problem = guard?.values
    ? `must be one of ${guard.values.map(codeOf).join(', ')}`
    : 'is missing, or has a value that this figure does not accept';
  throw invalid(`the field "${name}" ${problem}; for example, f.act(${formOf(figure, verb)})`);
}

/** Accepts the names of servers, and adds time after an action if the figure supports that. */
function parse(figure: FigureHandle, given: object): FigureControl | undefined {
  const isTimed = 'forTicks' in given || 'ticks' in given;
  for (const action of [given, withNodeIds(given, nodeNamed) as object]) {
    const timed = isTimed ? undefined : figure.controlFor({ ...action, forTicks: FOR_TICKS });
    const control = timed ?? figure.controlFor(action);
    if (control !== undefined) return control;
  }
  return undefined;
}

/** Formats an action as JavaScript. */
function codeOf(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(codeOf).join(', ')}]`;
  if (typeof value === 'string' && /^[\w /.-]*$/.test(value)) return `'${value}'`;
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  const fields = Object.entries(value).filter(([, field]) => field !== undefined);
  return `{ ${fields.map(([name, field]) => `${name}: ${codeOf(field)}`).join(', ')} }`;
}
