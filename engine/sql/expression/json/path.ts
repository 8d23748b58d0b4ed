// JSON paths, which select a part of a document to read or to change.
//
//   $   the document      .name  ."any name"   a member of an object
//   [2]   an element      [#-1]   the last element      [#]   the position after it
//
// As in SQLite, a path is parsed while it is followed, so a mistake after a missing member is not
// reported.

import { invalid, type Position, type SqlError } from '../../errors.ts';
import { type Present, toText } from '../../values/convert.ts';
import { beforeNul, checkTextLength } from '../../values/text.ts';
import {
  countMembers,
  DEPTH_MAX,
  endOfString,
  type Json,
  type Member,
  membersOf,
  tryParseJson,
  unquote,
} from './document.ts';

/** The result of applying one step of a path to a container. */
interface Step {
  readonly container: Json;
  /** The index in the path at which the next step begins. */
  readonly next: number;
  readonly member?: Member;
  /** If the member is missing and could be appended, the text that would precede its value. */
  readonly prefix?: string;
}

export class JsonPath {
  readonly text: string;
  readonly #at: Position;

  constructor(value: Present, at: Position) {
    this.text = beforeNul(toText(value));
    this.#at = at;
    if (!this.text.startsWith('$')) throw this.#malformed();
  }

  /** Returns the selected value, if it exists. */
  find(json: Json): Json | undefined {
    return this.text === '$' ? json : this.follow(json).at(-1)!.member?.value;
  }

  /**
   * Returns the steps up to the first one that finds no member. With `creates`, it continues in an
   * empty container wherever one could be appended.
   */
  follow(json: Json, creates = false): Step[] {
    const steps: Step[] = [];
    let container = json;
    for (let index = 1; index < this.text.length;) {
      const step =
        this.text[index] === '[' ? this.#element(container, index) : this.#member(container, index);
      if (steps.push(step) >= DEPTH_MAX) throw invalid('the JSON path is too deep', this.#at);
      index = step.next;
      if (step.member) container = step.member.value;
      else if (creates && step.prefix !== undefined)
        container = this.text[index] === '.' ? '{}' : '[]';
      else break;
    }
    return steps;
  }

  /** Writes a value. 'insert' never overwrites a value, and 'replace' never creates one. */
  write(json: Json, value: Json, mode: 'insert' | 'replace' | 'set'): Json {
    const steps = this.follow(json, mode !== 'replace');
    const last = steps.at(-1);
    const exists = !last || last.member;
    const applies = exists ? mode !== 'insert' : mode !== 'replace' && last.prefix !== undefined;
    return applies ? steps.reduceRight(withValue, value) : json;
  }

  /** Removes the selected value. Returns `undefined` if that is the whole document. */
  remove(json: Json): Json | undefined {
    const steps = this.follow(json);
    const last = steps.pop();
    if (!last) return undefined;
    if (!last.member) return json;
    let { start, end } = last.member;
    if (last.container[end] === ',') end++;
    else if (start > 1) start--;
    return steps.reduceRight(withValue, last.container.slice(0, start) + last.container.slice(end));
  }

  #member(container: Json, index: number): Step {
    const { text } = this;
    const isQuoted = text.startsWith('."', index);
    const name = isQuoted
      ? text.slice(index + 2, endOfString(text, index + 1) - 1)
      : /^\.([^.[]+)/.exec(text.slice(index))?.[1];
    if (name === undefined) throw this.#malformed();
    const next = index + name.length + (isQuoted ? 3 : 1);
    if (next > text.length) throw this.#malformed();
    if (container[0] !== '{') return { container, next };
    const label =
      isQuoted && name.includes('\\') ? tryParseJson(`"${name}"`, this.#at) : JSON.stringify(name);
    if (label === undefined) throw this.#malformed();
    const key = unquote(label);
    for (const member of membersOf(container)) {
      if (unquote(member.label) === key) return { container, next, member };
    }
    return { container, next, prefix: `${label}:` };
  }

  #element(container: Json, index: number): Step {
    if (container[0] !== '[') return { container, next: index };
    const [match, fromStart, fromEnd = 0] =
      /^\[(?:(\d+)|#(?:-(\d+))?)\]/.exec(this.text.slice(index)) ?? [];
    if (!match) throw this.#malformed();
    const next = index + match.length;
    let remaining = fromStart ? Number(fromStart) : countMembers(container) - Number(fromEnd);
    for (const member of membersOf(container)) {
      if (remaining-- === 0) return { container, next, member };
    }
    return remaining === 0 ? { container, next, prefix: '' } : { container, next };
  }

  #malformed(): SqlError {
    const path = JSON.stringify(this.text.slice(0, 80));
    return invalid(`bad JSON path ${path}; write a path such as '$.items[0].name'`, this.#at);
  }
}

/** Returns the container of a step, with `value` in the place that the step selects. */
function withValue(value: Json, { container, member, prefix }: Step): Json {
  const end = member ? member.end : container.length - 1;
  const before = member
    ? container.slice(0, end - member.value.length)
    : container.slice(0, end) + (end > 1 ? ',' : '') + prefix;
  const result = before + value + container.slice(end);
  checkTextLength(result.length);
  return result;
}
