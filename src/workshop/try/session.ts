// Runs the commands of the "Try your store" panel on the reader's store and a simulated disk.
//
// 1. The store is opened on first use, and reopened on the same files when the code has changed.
// 2. Reopening is a restart of the process, so it discards the variables that the reader declared.
// 3. A power cut loses everything that was not synced.

import { FaultyFiles } from '../../kit/engine.ts';
import { valueText } from '../../tools/runner/console-text.ts';
import {
  type Ambient,
  type Program,
  ProgramError,
  thrownText,
} from '../../tools/runner/harness.ts';
import { lineOf } from '../../tools/runner/program.ts';
import { listOf, shown } from '../../tools/runner/shown.ts';
import { checkedFiles } from '../judge/checked-files.ts';
import type { Command, FileState, Line, Response } from './protocol.ts';
import { type Evaluated, statementOf, type Variables } from './statement.ts';

const LOG_LINES_MAX = 50;
const HEAD_BYTES = 1_000;

type Load = (
  code: string,
  functionName: string,
) => Promise<Program | { readonly message: string; readonly line: number }>;

export class Session {
  readonly #load: Load;
  #disk = new FaultyFiles();
  /** The code that was loaded last. */
  #code = '';
  #open: { readonly program: Program; variables: Variables } | undefined;
  #lines: Line[] = [];
  #logCount = 0;
  /** Real randomness, because a store may use it to name its files after every restart. */
  readonly #ambient: Ambient = { random: Math.random, log: (text) => this.#log(text) };

  constructor(load: Load) {
    this.#load = load;
  }

  /** Never rejects. Call it again only after the previous call has finished. */
  async run(command: Command): Promise<Response> {
    this.#lines = [];
    this.#logCount = 0;
    try {
      if (command.do === 'evaluate') await this.#evaluate(command.code, command.input);
      else await this.#restart(command.code, command.do);
    } catch (thrown) {
      this.#lines.push(this.#errorLine(thrown));
    }
    return { lines: this.#lines, files: filesOf(this.#disk) };
  }

  async #restart(code: string, how: 'reopen' | 'cut' | 'erase'): Promise<void> {
    if (how === 'cut') {
      const before = filesOf(this.#disk);
      this.#disk.powerCut();
      this.#disk = this.#disk.restart({ policy: 'lose-all' });
      this.#note(`The power failed. ${lossText(before, filesOf(this.#disk))}`);
    }
    if (how === 'erase') {
      this.#disk = new FaultyFiles();
      this.#note('All files were deleted.');
    }
    await this.#reopen(code);
    this.#note('The store was reopened.');
  }

  async #reopen(code: string) {
    this.#open = undefined;
    this.#code = code;
    this.#disk = this.#disk.reopen();
    const program = await this.#program(code, 'open');
    const files = checkedFiles(this.#disk);
    const store = program.restart()(files);
    if (typeof store !== 'object' || store === null || store instanceof Promise)
      throw new ProgramError(`open(files) returns ${shown(store)}, not an object with methods.`);
    this.#open = { program, variables: { store: guarded(store, program), files } };
    return this.#open;
  }

  async #evaluate(code: string, input: string): Promise<void> {
    const hasChanged = code !== this.#code;
    if (this.#open && hasChanged) this.#note('Your code has changed, so the store is reopened.');
    const open = this.#open && !hasChanged ? this.#open : await this.#reopen(code);
    const statement = statementOf(input, Object.keys(open.variables));
    if ('message' in statement) throw new ProgramError(statement.message);
    // The input is numbered as if it followed the code, which tells their stack frames apart.
    const padding = '\n'.repeat(this.#lastLine);
    const typed = await this.#program(padding + statement.code, 'evaluate');
    open.program.call(() => {
      const { value, variables } = typed.restart()(open.variables) as Evaluated;
      open.variables = variables;
      if (statement.endsIn === undefined) return;
      const isDrained = statement.endsIn === 'call' && isIterator(value);
      this.#lines.push({ kind: 'result', text: valueText(isDrained ? listOf(value) : value) });
    });
  }

  async #program(code: string, functionName: string): Promise<Program> {
    const program = await this.#load(code, functionName);
    if ('message' in program) throw new ProgramError(program.message, program.line);
    program.ambient = this.#ambient;
    return program;
  }

  get #lastLine(): number {
    return this.#code.split('\n').length;
  }

  #errorLine(thrown: unknown): Line {
    const line = lineOf(thrown);
    const text = thrownText(thrown);
    if (line === undefined || line <= this.#lastLine) return { kind: 'error', text, line };
    return { kind: 'error', text: text.replace(`on line ${line}`, 'that you typed') };
  }

  #note(text: string): void {
    this.#lines.push({ kind: 'note', text });
  }

  #log(text: string): void {
    if (this.#logCount < LOG_LINES_MAX) this.#lines.push({ kind: 'log', text });
    if (this.#logCount++ === LOG_LINES_MAX) this.#note('Further console output is omitted.');
  }
}

/** Applies the loop limit to each call separately, so that a typed loop can make many calls. */
function guarded(store: object, program: Program): object {
  if (Object.isFrozen(store)) return store; // a proxy cannot replace a frozen method
  return new Proxy(store, {
    get(target, name) {
      const value = Reflect.get(target, name);
      if (typeof value !== 'function') return value;
      return (...given: unknown[]) => program.call(() => value.apply(target, given));
    },
  });
}

/** Detects a result such as a generator, which shows nothing until it is consumed. */
function isIterator(value: unknown): boolean {
  return typeof value === 'object' && value !== null && 'next' in value && Symbol.iterator in value;
}

function filesOf(disk: FaultyFiles): FileState[] {
  const durableNames = new Set(disk.durableNames);
  return disk.namesNow.map((name) => {
    const bytes = disk.bytesOf(name);
    return {
      name,
      sizeBytes: bytes.length,
      unsyncedBytes: bytes.length - disk.durableBytesOf(name),
      isNameDurable: durableNames.has(name),
      head: bytes.slice(0, HEAD_BYTES),
    };
  });
}

function lossText(before: readonly FileState[], after: readonly FileState[]): string {
  const losses = before.flatMap(({ name, unsyncedBytes, isNameDurable }) => {
    if (!isNameDurable) return `The file ${name} was lost, because the directory was not synced.`;
    const bytes = `${unsyncedBytes.toLocaleString('en-US')} unsynced byte`;
    return unsyncedBytes > 0
      ? `The file ${name} lost ${bytes}${unsyncedBytes > 1 ? 's' : ''}.`
      : [];
  });
  const restored = after
    .filter(({ name }) => !before.some((file) => file.name === name))
    .map(({ name }) => `The deleted file ${name} is back, because the directory was not synced.`);
  return [...losses, ...restored].join(' ') || 'Everything was synced, so nothing was lost.';
}
