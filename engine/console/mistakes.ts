// Answers a mistake in the console with what to type instead.

import { FerrisError, isFerrisError } from '../base/errors.ts';
import { CREATORS, exampleOf, type Topic } from './help.ts';
import { invalid, reasonOf } from './messages.ts';

/** The names that other databases and shells use for our calls. */
const SYNONYMS: Readonly<Record<string, readonly string[]>> = {
  put: ['set', 'setitem', 'insert', 'write', 'update'],
  get: ['getitem', 'read', 'find'],
  delete: ['del', 'remove', 'removeitem'],
  deleteRange: ['clear'],
  add: ['incr', 'increment'],
  has: ['exists'],
  scan: ['list', 'keys', 'entries', 'all', 'range'],
  sql: ['query', 'exec', 'execute', 'select', 'begin', 'commit', 'rollback'],
  transact: ['tx'],
  destroy: ['drop', 'deletedatabase'],
  files: ['ls', 'dir'],
  dump: ['cat', 'hexdump'],
  crash: ['kill', 'stop'],
  act: ['press', 'click', 'do', 'play', 'crash', 'restart', 'flush'],
  step: ['next', 'forward'],
  back: ['previous', 'prev', 'undo'],
  seek: ['rewind'],
  link: ['share'],
};

/** The calls whose first argument is a key. */
const KEYED = ['put', 'get', 'getNumber', 'has', 'delete', 'add', 'watch'];
/** The errors of these calls come from the reader's own code or SQL, which an example cannot fix. */
const RUN_CODE = ['transact', 'sql'];

/** An object in the console. */
export interface Subject {
  /** The usual name of its variable. */
  readonly name: string;
  readonly members: readonly string[];
  readonly topic?: Topic | undefined;
}

/** Returns the error for a call that does not exist. */
export function unknownCall({ name, members, topic }: Subject, call: string): FerrisError {
  const meant = similarTo(call, members);
  const other = (['c', 'd', 'f'] as const).find((one) => exampleOf(one, call));
  const remedies = [topic ? `${name}.help() lists all calls` : `it has ${members.join(', ')}`];
  if (topic === 'ferrisdb' && other)
    remedies.unshift(
      `type ${exampleOf(topic, CREATORS[other])}, and then ${exampleOf(other, call)}`,
    );
  else if (meant)
    remedies.unshift(`try ${(topic && exampleOf(topic, meant)) ?? `${name}.${meant}()`}`);
  return invalid(`${name} has no call "${call}"; ${remedies.join('; ')}`);
}

/** Finds a synonym, or else a name with the same letters or the same first three. */
function similarTo(call: string, members: readonly string[]): string | undefined {
  const typed = call.toLowerCase();
  const lettersOf = (word: string): string => [...new Set(word.toLowerCase())].sort().join('');
  return (
    members.find(
      (member) => Object.hasOwn(SYNONYMS, member) && SYNONYMS[member]?.includes(typed),
    ) ??
    members.find((member) => lettersOf(member) === lettersOf(typed)) ??
    members.find((member) => member.startsWith(typed.slice(0, 3)))
  );
}

/** Adds the correct form of a call to an error about its arguments. Other errors are unchanged. */
export function withRemedy(
  error: unknown,
  subject: Subject,
  call: string,
  given: readonly unknown[],
): unknown {
  if (!isFerrisError(error, 'FERRIS_INVALID_ARGUMENT')) return error;
  if (RUN_CODE.includes(call) || !subject.members.includes(call)) return error;
  const reason = reasonOf(error);
  const corrected = /must be .*string/.test(reason) && correctedCall(subject, call, given);
  if (corrected) return invalid(`${reason}; type ${corrected}`);
  const example = subject.topic && exampleOf(subject.topic, call);
  if (!example || /\w\(/.test(reason)) return error;
  return new FerrisError(error.code, `${reason}; for example, ${example}`);
}

/** Rewrites a call whose key or value should have been a string. */
function correctedCall(
  { name, members }: Subject,
  call: string,
  given: readonly unknown[],
): string | undefined {
  if (!KEYED.includes(call)) return undefined;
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
