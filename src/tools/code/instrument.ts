// Turns an engine module into a function of its imports, with probes (probes.ts) in the functions
// that have breakpoints. The build applies this to the original module, and the sandbox to an
// edited one.
//
//     function f(a) {       function f(a) {const $c0 = $enter($f0); try {
//       send(a.term);         $c0?.ran(1, 1); $c0?.reach(1, ID, () => true, [() => a.term]); send(…);
//     }                     } finally {$c0?.exit()}}
//
// 1. `$c0` is undefined unless the call is being recorded, so a probe then costs one comparison.
// 2. An edited function also reports its loops and exceptions to the guard (guard.ts).

import type { CompiledBreakpoint } from '../../kit/play/breakpoint.ts';
import {
  type AnyNode,
  boundNames,
  childrenOf,
  declaredNames,
  Fault,
} from '../runner/syntax-tree.ts';
import { Compiler } from '../runner/to-javascript.ts';
import { withoutTypes } from '../runner/without-types.ts';
import type { Editable, EditError, FunctionSource } from './protocol.ts';
import { type Declaration, declarationsIn, findDeclaration } from './symbols.ts';

export interface InstrumentedModule {
  /** A function of the probes and the imports, which returns the top-level declarations. */
  readonly factory: string;
  /** A module that calls the factory through `link` and has the original's exports. */
  readonly module: string;
}

/** The lines of a file, 1-based and inclusive, whose calls are reported under one name. */
interface Owner extends Pick<Declaration, 'symbol' | 'firstLine' | 'lastLine'> {
  readonly breakpoints: readonly PlacedBreakpoint[];
}

interface PlacedBreakpoint extends CompiledBreakpoint {
  /** The offset of the deciding statement. If it is undefined, any statement can decide. */
  readonly start?: number | undefined;
}

interface Scope {
  readonly owner: Owner;
  /** The number of instrumented functions around the node, less one. */
  readonly depth: number;
}

const FUNCTION = /^(?:Arrow)?Function(?:Declaration|Expression)$/;
const LOOP = /^(?:For|ForIn|ForOf|While|DoWhile)Statement$/;
const STATEMENT = /^(?!Block|Empty|Try)\w+Statement$|^VariableDeclaration$/;
/** Tracing and assertions take no part in a decision. */
const BOOKKEEPING = /^(?:[\w.#]*[.#])?(?:trace|assert)\w*(?:\?\.)?\(/;

/** @param linker the specifier of probes.ts */
export function instrument(
  path: string,
  source: string,
  breakpoints: readonly CompiledBreakpoint[],
  linker: string,
): InstrumentedModule {
  const owners = Array.from(new Set(breakpoints.map(({ symbol }) => symbol)), (symbol): Owner => {
    const declaration = findDeclaration(source, { path, symbol });
    const own = breakpoints.filter((breakpoint) => breakpoint.symbol === symbol);
    return { ...declaration, breakpoints: own.map((one) => place(one, source, declaration.node)) };
  });
  const writer = new Writer(path, source, owners);
  const read = withoutTypes(source, (node) => writer.visit(node));
  if (!('code' in read)) throw new Error(`${path}:${read.line}: ${read.message}`);
  const factory = writer.factory(read.code);
  return { factory, module: writer.module(factory, linker) };
}

/** Throws unless the breakpoint's line is unique, so that an outdated one is reported. */
function place(breakpoint: CompiledBreakpoint, source: string, within: AnyNode): PlacedBreakpoint {
  const { path, symbol, line } = breakpoint;
  if (line === undefined) return breakpoint;
  const [before = '', ...rest] = source.slice(within.start, within.end).split(line);
  const offset = within.start + before.length;
  const innermost = (node: AnyNode, parent: AnyNode): AnyNode | undefined => {
    if (offset < node.start || node.end < offset + line.length) return undefined;
    const nested = childrenOf(node).map((child) => innermost(child, node));
    return nested.find(Boolean) ?? (isStatement(node, parent) ? node : undefined);
  };
  const start = rest.length === 1 ? innermost(within, within)?.start : undefined;
  if (start === undefined)
    throw new Error(`"${line}" must occur exactly once in ${symbol} (${path}), in a statement`);
  return { ...breakpoint, start };
}

/** Returns the factory of a module in which `text` replaces a function, or else the edit's fault. */
export function instrumentEdit(
  file: string,
  {
    path,
    symbol,
    firstLine,
    text: original,
    breakpoint,
  }: Pick<Editable, keyof FunctionSource | 'breakpoint'>,
  text: string,
): string | EditError {
  const lines = file.split('\n');
  const source = lines.toSpliced(firstLine - 1, original.split('\n').length, text).join('\n');
  const lastLine = firstLine + text.split('\n').length - 1;
  const edit = { symbol, firstLine, lastLine, breakpoints: [breakpoint] };
  const plain = withoutTypes(source);
  const name = symbol.split('.').at(-1);
  const message = `The engine calls ${name}, so the edit must declare it.`;
  // The parser itself rejects the use of an undeclared private method.
  if (!('code' in plain) && !plain.message.includes(`'${name}' must be declared`))
    return syntaxError(plain, edit);
  const declarations = 'code' in plain ? declarationsIn(source) : [];
  if (!declarations.some((one) => one.symbol === symbol)) return { kind: 'syntax', message };
  const writer = new Writer(path, source, [edit], edit);
  const read = withoutTypes(source, (node) => writer.visit(node));
  return 'code' in read ? writer.factory(read.code) : syntaxError(read, edit);
}

/** A parser may notice a mistake only after the edit, so the line is moved into it. */
function syntaxError(read: { message: string; line: number }, edit: Owner): EditError {
  const line = Math.min(Math.max(read.line, edit.firstLine), edit.lastLine) - edit.firstLine;
  const message = read.message.replace(/(?<=probably missing) .*/, '.');
  return { kind: 'syntax', message, line };
}

class Writer {
  readonly #path: string;
  readonly #source: string;
  readonly #compiler: Compiler;
  readonly #owners: readonly Owner[];
  readonly #edit: Owner | undefined;
  readonly #lineEnds: readonly number[];
  /** The import and export statements, which stay outside the factory. */
  readonly #header: string[] = [];
  readonly #imported: string[] = [];
  #declared: readonly string[] = [];

  constructor(path: string, source: string, owners: readonly Owner[], edit?: Owner) {
    this.#path = path;
    this.#source = source;
    this.#compiler = new Compiler(source);
    this.#owners = owners;
    this.#edit = edit;
    this.#lineEnds = Array.from(source.matchAll(/\n|$/g), ({ index }) => index);
  }

  visit(node: AnyNode): void {
    if (node.type !== 'ImportDeclaration') this.#compiler.visit(node);
    if (node.type !== 'Program') return;
    const statements = node['body'] as readonly AnyNode[];
    this.#declared = declaredNames(statements);
    for (const statement of statements) {
      if (/^(?:Import|Export)/.test(statement.type)) this.#hoist(statement);
      this.#walk(statement, undefined);
    }
  }

  /** @param code the source with its types blanked out and all offsets preserved */
  factory(code: string): string {
    const definitions = this.#owners.map((owner) => {
      const name = JSON.stringify({ path: this.#path, symbol: owner.symbol });
      return `const ${this.#nameOf(owner)} = $define(${name});`;
    });
    const probes = '{define: $define, enter: $enter, see: $see, guard: $guard}';
    const body = `${definitions.join('')}${this.#compiler.write(code)}`;
    return `(${probes}, ${this.#imported}) => {${body}\nreturn {${this.#declared}};}`;
  }

  module(factory: string, linker: string): string {
    const linked = `$link(${JSON.stringify(this.#path)}, ${factory}, [${this.#imported}])`;
    return [
      `import { link as $link } from ${JSON.stringify(linker)};`,
      ...this.#header,
      `const {${this.#declared}} = ${linked};`,
    ].join('\n');
  }

  #hoist(node: AnyNode): void {
    const { type, start, end, declaration, specifiers } = node;
    if (node['importKind'] === 'type' || node['exportKind'] === 'type') return;
    if (type === 'ExportNamedDeclaration' && declaration) {
      this.#header.push(`export {${declaredNames([node])}};`);
      this.#compiler.replace(start, start + 'export'.length, '');
      return;
    }
    if (this.#ownerAt(start) === this.#edit && this.#edit)
      throw new Fault(start, 'An edit can use only the names that its file already imports.');
    this.#header.push(this.#source.slice(start, end));
    this.#compiler.replace(start, end, ';');
    if (type !== 'ImportDeclaration') return;
    const values = (specifiers as AnyNode[]).filter(({ importKind }) => importKind !== 'type');
    this.#imported.push(...values.flatMap(({ local }) => boundNames(local)));
  }

  #walk(node: AnyNode, scope: Scope | undefined): void {
    if (FUNCTION.test(node.type)) this.#walkFunction(node, scope);
    else this.#walkChildren(node, scope);
  }

  #walkChildren(node: AnyNode, scope: Scope | undefined): void {
    const loopBody = LOOP.test(node.type) && node['body'];
    for (const child of childrenOf(node)) {
      if (scope && child === loopBody) this.#markRound(node, child, scope);
      if (scope && isStatement(child, node)) this.#markStatement(child, node, scope);
      this.#walk(child, scope);
    }
  }

  /** A nested function reports to the call around it, if that has not yet returned. */
  #walkFunction(node: AnyNode, outer: Scope | undefined): void {
    const body = node['body'] as AnyNode;
    const owner = outer?.owner ?? this.#ownerAt(node.start);
    if (!owner || body.type !== 'BlockStatement') {
      this.#walk(body, outer);
      return;
    }
    const depth = outer ? outer.depth + 1 : 0;
    const canPause = Boolean(node['generator'] || node['async']);
    const around = outer ? `, $c${outer.depth}` : '';
    const enter = `const $c${depth} = $enter(${this.#nameOf(owner)}${around});`;
    const exit = `$c${depth}?.exit();`;
    const levels = canPause ? 0 : 1;
    const line = this.#lineOf(node.start, owner);
    const [before, after] =
      owner === this.#edit
        ? [
            `let $line = ${line}; $guard.enter(${levels});`,
            `catch ($e) {throw $guard.caught($e, $line, ${levels})} finally {$guard.depth -= ${levels};`,
          ]
        : ['', 'finally {'];
    this.#compiler.wrap(body.start, body.end, `{${enter}${before}try`, `${after}${exit}}}`);
    this.#walkChildren(body, { owner, depth });
  }

  #markStatement(node: AnyNode, parent: AnyNode, scope: Scope): void {
    const { type, start, end, test, argument } = node;
    const { owner, depth } = scope;
    const frame = `$c${depth}`;
    const line = this.#lineOf(start, owner);
    const canDecide =
      (depth === 0 || owner === this.#edit) && !BOOKKEEPING.test(this.#source.slice(start, end));
    const hits = owner.breakpoints
      .filter((one) => (one.start === undefined ? canDecide : one.start === start))
      .map((one) => `${frame}?.reach(${line}, ${argumentsOf(one)});`)
      .join('');
    let ran = `${frame}?.ran(${line}, ${this.#lineOf(headerEnd(node), owner)});`;
    if (owner === this.#edit) ran += `$line = ${line};`;
    const [before, after] = type === 'VariableDeclaration' ? [ran, `;${hits}`] : [ran + hits, ''];
    if (/^(?:BlockStatement|SwitchCase|StaticBlock)$/.test(parent.type))
      this.#compiler.wrap(start, end, before, after);
    else this.#compiler.wrap(start, end, `{${before}`, `${after}}`);

    const observe = (value: AnyNode, method: string): void =>
      this.#compiler.wrap(value.start, value.end, ` $see(${frame}, '${method}', ${line}, (`, '))');
    if (type === 'IfStatement') observe(test as AnyNode, 'tested');
    if (type === 'ReturnStatement' && depth === 0 && argument)
      observe(argument as AnyNode, 'returned');
  }

  #markRound(loop: AnyNode, body: AnyNode, { owner, depth }: Scope): void {
    const guard = owner === this.#edit ? `$guard.round(${this.#lineOf(loop.start, owner)});` : '';
    const [first = body] = body.type === 'BlockStatement' ? childrenOf(body) : [];
    const lines = [first.start, body.end].map((offset) => this.#lineOf(offset, owner));
    this.#compiler.wrap(body.start, body.end, `{${guard}$c${depth}?.ran(${lines}, true);`, '}');
  }

  #lineOf(offset: number, { firstLine }: Pick<Owner, 'firstLine'>): number {
    return this.#lineEnds.findIndex((end) => offset <= end) + 1 - firstLine;
  }

  #ownerAt(offset: number): Owner | undefined {
    const line = this.#lineOf(offset, { firstLine: 0 });
    return this.#owners.find(({ firstLine, lastLine }) => firstLine <= line && line <= lastLine);
  }

  #nameOf(owner: Owner): string {
    return `$f${this.#owners.indexOf(owner)}`;
  }
}

/** Excludes the declaration in a loop's header, and a loop that must directly follow its label. */
function isStatement(node: AnyNode, { type, init, left }: AnyNode): boolean {
  return STATEMENT.test(node.type) && node !== init && node !== left && type !== 'LabeledStatement';
}

/** Returns the source of a breakpoint's arguments to `Frame.reach`. */
function argumentsOf({ id, when = 'true', values }: CompiledBreakpoint): string {
  const readerOf = (expression: string): string =>
    expression === 'return' ? 'undefined' : `($event) => (${expression})`;
  return `${id}, ${readerOf(when)}, [${values.map(({ expression }) => readerOf(expression))}]`;
}

/** Returns the end of the part of a statement that always runs: its nested statements may not. */
function headerEnd(statement: AnyNode): number {
  const { type, start, end, test, right, discriminant } = statement;
  if (type === 'DoWhileStatement' || type === 'LabeledStatement') return start;
  const header = (test ?? right ?? discriminant) as AnyNode | undefined;
  if (header || type === 'ForStatement') return header?.end ?? start;
  return firstBlockIn(statement)?.start ?? end;
}

function firstBlockIn(node: AnyNode): AnyNode | undefined {
  if (node.type === 'BlockStatement') return node;
  return childrenOf(node).map(firstBlockIn).find(Boolean);
}
