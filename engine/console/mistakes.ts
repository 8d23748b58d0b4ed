// Answers a mistake in the console with what to type instead.

import { FerrisError, isFerrisError } from '../base/errors.ts';
import { exampleOf, type Topic } from './help.ts';
import { invalid, reasonOf } from './messages.ts';
import { knownNames, remedyFor } from './verbs.ts';

/** The calls whose first argument is a key. */
const KEYED = ['put', 'get', 'getNumber', 'has', 'delete', 'add', 'watch'];
/** The errors of these calls come from the reader's own code or SQL, which an example cannot fix. */
const RUN_CODE = ['transact', 'sql'];
/** The book's terms that a reader may pass to `dump`, although no file name contains them. */
const STRUCTURES = /^(memtable|skiplist|logs?|sstables?|bloom|filter|index|manifest)$/;

/** An object in the console. */
export interface Subject {
  /** The usual name of its variable. */
  readonly name: string;
  readonly members: readonly string[];
  /** The examples that apply to it. A database uses those of `ferrisdb`. */
  readonly topic?: Topic | undefined;
  /** The prototype that declares its calls. */
  readonly methods: object;
}

/** Returns the error for a call that does not exist. */
export function unknownCall(subject: Subject, call: string): FerrisError {
  const { name, members, topic } = subject;
  const meant = similarTo(call, topic ? knownNames(topic) : members);
  const remedies = [topic ? `${name}.help() lists all calls` : `it has ${members.join(', ')}`];
  if (meant)
    remedies.unshift(topic ? renamed(subject, remedyFor(topic, meant)) : `try ${name}.${meant}()`);
  return invalid(`${name} has no call "${call}"; ${remedies.join('; ')}`);
}

/** Answers an assignment, or a verb without a call, as in `ferrisdb.size`. Tools probe other names. */
export function explainProperty(subject: Subject, property: string, isAssigned = false): void {
  const { name, topic } = subject;
  if (topic === undefined) return;
  if (knownNames(topic).includes(property))
    console.warn(
      `${name} has no property "${property}"; ${renamed(subject, remedyFor(topic, property))}`,
    );
  else if (isAssigned)
    console.warn(
      `An assignment to ${name} stores nothing; type ${name}.put(${JSON.stringify(property)}, 'value').`,
    );
}

/** Answers the conversion of a promise to a string or a number, as in `ferrisdb.get('n') + 1`. */
export function warnOfPromise(): void {
  console.warn('This call returns a promise; to use its result, put await before the call.');
}

/** Returns the error for a method call on the promise of `ferrisdb[call]`. */
export function missingAwait(
  call: string,
  given: readonly unknown[],
  method: string,
  methodGiven: readonly unknown[],
): TypeError {
  const next =
    call === 'scan' && !(method in [])
      ? 'which returns an array'
      : `and then x.${method}(${codeOf(methodGiven)})`;
  return new TypeError(`type x = await ferrisdb.${call}(${codeOf(given)}), ${next}`);
}

/** Never omits an argument, because a call without it can select another database. */
function codeOf(given: readonly unknown[]): string {
  return given
    .map((one) => (/string|number/.test(typeof one) ? JSON.stringify(one) : '…'))
    .join(', ');
}

/** Returns the example of one of the subject's calls. */
export function exampleOn(subject: Subject, call: string): string | undefined {
  const example = subject.topic && exampleOf(subject.topic, call);
  return example && renamed(subject, example);
}

/** Rewrites the examples of `ferrisdb` for a database. Its scan is not a promise, so `await` stays. */
function renamed({ name, members, topic }: Subject, text: string): string {
  if (topic !== 'ferrisdb') return text;
  return text.replace(/(?<!await )ferrisdb\.(\w+)/g, (all, call) =>
    members.includes(call) ? `${name}.${call}` : all,
  );
}

/** Finds the same name in any case, or else one with the same letters or the same first three. */
function similarTo(call: string, names: readonly string[]): string | undefined {
  const typed = call.toLowerCase();
  const lettersOf = (word: string): string => [...new Set(word.toLowerCase())].sort().join('');
  return (
    names.find((name) => name.toLowerCase() === typed) ??
    names.find((name) => lettersOf(name) === lettersOf(typed)) ??
    names.find((name) => name.startsWith(typed.slice(0, 3)))
  );
}

/** Adds the correct form of a call to an error about its arguments. Other errors are unchanged. */
export function withRemedy(
  error: unknown,
  subject: Subject,
  call: string,
  given: readonly unknown[],
): unknown {
  if (call === 'dump' && subject.topic && isFerrisError(error, 'FERRIS_NOT_FOUND')) {
    const term = String(given.findLast((one) => typeof one === 'string')).toLowerCase();
    if (!STRUCTURES.test(term)) return error;
    const remedy = renamed(subject, remedyFor(subject.topic, term));
    return new FerrisError(error.code, `${reasonOf(error)}; ${remedy}`);
  }
  if (!isFerrisError(error, 'FERRIS_INVALID_ARGUMENT')) return error;
  if (RUN_CODE.includes(call) || !subject.members.includes(call)) return error;
  const reason = reasonOf(error);
  const corrected = /must be .*string/.test(reason) && correctedCall(subject, call, given);
  if (corrected) return invalid(`${reason}; type ${corrected}`);
  const example = exampleOn(subject, call);
  if (!example || isComplete(reason)) return error;
  return new FerrisError(error.code, `${reason}; for example, ${example}`);
}

/** Reports whether a message shows a call, is about one option, or ends with its own remedy. */
function isComplete(reason: string): boolean {
  if (/\w\(|^\w+ must |^specify /.test(reason)) return true;
  const mayLackArgument = / needs |^there is no server|^open has no option .*its options/.test(
    reason,
  );
  return reason.includes('; ') && !mayLackArgument;
}

/** Rewrites a call whose key or value should have been a string. */
function correctedCall(
  { name, members }: Subject,
  call: string,
  given: readonly unknown[],
): string | undefined {
  if (!KEYED.includes(call)) return undefined;
  if (Array.isArray(given[0]))
    return "ferrisdb.open({ name: 'tuples', keyEncoding: 'tuple' }) for keys that are arrays";
  const texts = given.slice(0, call === 'put' ? 2 : 1).map(asText);
  if (texts.length < (call === 'put' ? 2 : 1) || texts.includes(undefined)) return undefined;
  const corrected = `${name}.${call}(${texts.join(', ')})`;
  const isCount = call === 'put' && members.includes('add') && Number.isSafeInteger(given[1]);
  return isCount
    ? `${corrected}, or ${name}.add(${texts[0]}, ${given[1]}) for a counter`
    : corrected;
}

/** Returns the code of a string that represents `value`, if there is an obvious one. */
function asText(value: unknown): string | undefined {
  if (['string', 'number', 'bigint', 'boolean'].includes(typeof value))
    return JSON.stringify(String(value));
  const isJson = Array.isArray(value) || (value as object | undefined)?.constructor === Object;
  return isJson ? 'JSON.stringify(value)' : undefined;
}

/** Returns the error for a call on `ferrisdb` from the function of `ferrisdb.transact`. */
export function nestedCall(call: string): FerrisError {
  return invalid(`ferrisdb.${call} cannot run inside transact; ${nestedRemedy(call)}`);
}

export function nestedRemedy(call: string): string {
  if (call === 'sql') return "use ferrisdb.sql('BEGIN') instead of transact";
  const isOnTransaction = /^(put|get|getNumber|has|delete|deleteRange|add|merge|scan)$/.test(call);
  return isOnTransaction
    ? `type tx.${call} instead, as in ferrisdb.transact(async (tx) => tx.${call}(…))`
    : 'make the call after the transaction';
}
