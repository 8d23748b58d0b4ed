// Turns an engine module into a function of its imports, with probes (probes.ts) that report what
// each call does. The build applies this to the original module, and the sandbox to an edited one.
//
//     function f(a) {             function f(a) {const $c0 = $enter($f0); try {
//       if (a.term < 3) return;     $c0?.ran(0, 0); if ($see($c0, 1, 'a.term', a.term) < 3) …
//     }                           } finally {$c0?.exit()}}
//
// 1. `$c0` is undefined unless the call is being recorded, so a probe then costs one comparison.
// 2. A probe receives a value as the function evaluates it. Nothing is evaluated twice.
// 3. An edited function also reports its loops and exceptions to the guard (guard.ts).

import {
  type AnyNode,
  boundNames,
  childrenOf,
  declaredNames,
  Fault,
} from '../runner/syntax-tree.ts';
import { Compiler } from '../runner/to-javascript.ts';
import { withoutTypes } from '../runner/without-types.ts';
import type { EditError, FunctionSource } from './protocol.ts';
import { SITES_PER_LINE } from './recording.ts';
import { type Declaration, declarationsIn } from './symbols.ts';

export interface InstrumentedModule {
  /** A function of the probes and the imports, which returns the top-level declarations. */
  readonly factory: string;
  /** A module that calls the factory through `link` and has the original's exports. */
  readonly module: string;
}

/** The lines of a file, 1-based and inclusive, whose calls are reported under one name. */
type Owner = Pick<Declaration, 'symbol' | 'firstLine' | 'lastLine'>;

interface Scope {
  readonly owner: Owner;
  /** The number of instrumented functions around the node, less one. */
  readonly depth: number;
}

const FUNCTION = /^(?:Arrow)?Function(?:Declaration|Expression)$/;
const LOOP = /^(?:For|ForIn|ForOf|While|DoWhile)Statement$/;
const STATEMENT = /^(?!Block|Empty|Try)\w+Statement$|^VariableDeclaration$/;
const COMPARISON = /^(?:[=!]==?|[<>]=?)$/;
/** Expressions whose value the reader can see in the source. */
const CONSTANT = /^(?:undefined|(?:Number\.)?[A-Z][A-Z\d_]+|-\d+)$/;
/** Tracing and assertions take no part in a decision. */
const BOOKKEEPING = /(?:^|[.#])(?:trace|assert)\w*$/;
const EXPRESSION_LENGTH_MAX = 40;

/** @param linker the specifier of probes.ts */
export function instrument(path: string, source: string, linker: string): InstrumentedModule {
  const writer = new Writer(path, source, declarationsIn(source));
  const read = withoutTypes(source, (node) => writer.visit(node));
  if (!('code' in read)) throw new Error(`${path}:${read.line}: ${read.message}`);
  const factory = writer.factory(read.code);
  return { factory, module: writer.module(factory, linker) };
}

/** Returns the factory of a module in which `text` replaces a function, or else the edit's fault. */
export function instrumentEdit(
  file: string,
  { path, symbol, firstLine, text: original }: FunctionSource,
  text: string,
): string | EditError {
  const lines = file.split('\n');
  const source = lines.toSpliced(firstLine - 1, original.split('\n').length, text).join('\n');
  const edit = { symbol, firstLine, lastLine: firstLine + text.split('\n').length - 1 };
  const plain = withoutTypes(source);
  const name = symbol.split('.').at(-1);
  const message = `The engine calls ${name}, so the edit must declare it.`;
  // The parser itself rejects the use of an undeclared private method.
  if (!('code' in plain) && !plain.message.includes(`'${name}' must be declared`))
    return syntaxError(plain, edit);
  const declarations = 'code' in plain ? declarationsIn(source) : [];
  if (!declarations.some((one) => one.symbol === symbol)) return { kind: 'syntax', message };
  const writer = new Writer(path, source, declarations, edit);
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
  /** A line belongs to the last owner that contains it: to a method rather than its class. */
  readonly #owners: readonly Owner[];
  readonly #edit: Owner | undefined;
  readonly #lineEnds: readonly number[];
  readonly #used = new Set<Owner>();
  readonly #siteCounts = new Map<number, number>();
  /** The import and export statements, which stay outside the factory. */
  readonly #header: string[] = [];
  readonly #imported: string[] = [];
  #declared: readonly string[] = [];

  constructor(path: string, source: string, declarations: readonly Owner[], edit?: Owner) {
    this.#path = path;
    this.#source = source;
    this.#compiler = new Compiler(source);
    this.#owners = edit ? [...declarations, edit] : declarations;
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
    const definitions = [...this.#used].map((owner) => {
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

  /** @param isTested whether the node's value decides what runs next */
  #walk(node: AnyNode, scope: Scope | undefined, isTested = false): void {
    const { type } = node;
    if (type === 'TSEnumDeclaration' || (node['kind'] === 'get' && !scope)) return;
    if (FUNCTION.test(type)) this.#walkFunction(node, scope);
    else if (scope) this.#walkCode(node, scope, isTested);
    else this.#walkChildren(node, scope);
  }

  #walkCode(node: AnyNode, scope: Scope, isTested: boolean): void {
    const { type, operator } = node;
    if (type === 'CallExpression' && BOOKKEEPING.test(this.#textOf(node['callee'] as AnyNode)))
      return;
    const isLogical = operator === '&&' || operator === '||' || operator === '!';
    if (type === 'BinaryExpression' && COMPARISON.test(operator as string)) {
      this.#observe(node, scope, ''); // distinguishes paths, and is not shown
      for (const operand of childrenOf(node)) this.#walkOperand(operand, scope);
    } else if (isLogical) for (const child of childrenOf(node)) this.#walk(child, scope, true);
    else if (isTested) this.#walkOperand(node, scope);
    else this.#walkChildren(node, scope);
  }

  #walkOperand(node: AnyNode, scope: Scope): void {
    const text = this.#textOf(node);
    const isShown = node.type !== 'Literal' && !CONSTANT.test(text) && !BOOKKEEPING.test(text);
    if (isShown) this.#observe(node, scope, abbreviated(text));
    this.#walk(node, scope);
  }

  #walkChildren(node: AnyNode, scope: Scope | undefined): void {
    const { type, test, discriminant, init, left } = node;
    for (const child of childrenOf(node)) {
      const isHeader = child === init || child === left || type === 'LabeledStatement';
      if (scope && LOOP.test(type) && child === node['body']) this.#markRound(node, child, scope);
      if (scope && STATEMENT.test(child.type) && !isHeader) this.#markStatement(child, node, scope);
      this.#walk(child, scope, child === discriminant || (child === test && type !== 'SwitchCase'));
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
    this.#used.add(owner);
    const depth = outer ? outer.depth + 1 : 0;
    const canPause = Boolean(node['generator'] || node['async']);
    const around = outer ? `, $c${outer.depth}` : '';
    const enter = `const $c${depth} = $enter(${this.#nameOf(owner)}, ${canPause}${around});`;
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
    const { type, start, end, test, consequent, argument } = node;
    const { owner, depth } = scope;
    const line = this.#lineOf(start, owner);
    const lastLine = this.#lineOf(headerEnd(node), owner);
    let probe = `$c${depth}?.ran(${this.#site(start, owner)}, ${lastLine});`;
    if (owner === this.#edit) probe += `$line = ${line};`;
    const isReturn = type === 'ReturnStatement' && depth === 0;
    if (isReturn && !argument) probe += `$c0?.returned(${this.#site(start, owner)});`;
    const isListed = /^(?:BlockStatement|SwitchCase|StaticBlock)$/.test(parent.type);
    this.#compiler.wrap(start, end, isListed ? probe : `{${probe}`, isListed ? '' : '}');
    if (isReturn && argument) this.#observe(argument as AnyNode, scope, 'return');
    if (type !== 'IfStatement' || BOOKKEEPING.test(this.#textOf(test as AnyNode))) return;
    // The line's mark cannot show whether a body on the same line ran.
    if (this.#lineOf((consequent as AnyNode).end, owner) === lastLine)
      this.#observe(test as AnyNode, scope, 'if');
  }

  #markRound(loop: AnyNode, body: AnyNode, { owner, depth }: Scope): void {
    const guard = owner === this.#edit ? `$guard.round(${this.#lineOf(loop.start, owner)});` : '';
    const probe = `$c${depth}?.repeated(${this.#site(body.start, owner)}, ${this.#lineOf(body.end, owner)});`;
    this.#compiler.wrap(body.start, body.end, `{${guard}${probe}`, '}');
  }

  #observe({ start, end }: AnyNode, { owner, depth }: Scope, expression: string): void {
    const opening = ` $see($c${depth}, ${this.#site(start, owner)}, ${JSON.stringify(expression)}, (`;
    this.#compiler.wrap(start, end, opening, '))');
  }

  /** Returns a number for a new probe, from which its line can be computed. */
  #site(offset: number, owner: Owner): number {
    const line = this.#lineOf(offset, owner);
    const count = this.#siteCounts.get(owner.firstLine + line) ?? 0;
    this.#siteCounts.set(owner.firstLine + line, count + 1);
    return line * SITES_PER_LINE + (count % SITES_PER_LINE);
  }

  #lineOf(offset: number, { firstLine }: Pick<Owner, 'firstLine'>): number {
    return this.#lineEnds.findIndex((end) => offset <= end) + 1 - firstLine;
  }

  #ownerAt(offset: number): Owner | undefined {
    const line = this.#lineOf(offset, { firstLine: 0 });
    return this.#owners.findLast(
      ({ firstLine, lastLine }) => firstLine <= line && line <= lastLine,
    );
  }

  #nameOf(owner: Owner): string {
    return `$f${this.#owners.indexOf(owner)}`;
  }

  #textOf(node: AnyNode): string {
    if (node.type === 'TSAsExpression') return this.#textOf(node['expression'] as AnyNode);
    return this.#source.slice(node.start, node.end).replace(/\s+/g, ' ');
  }
}

/** A long call loses its arguments first. */
function abbreviated(expression: string): string {
  const fits = (text: string) => text.length <= EXPRESSION_LENGTH_MAX;
  const withoutArguments = expression.replace(/(?<=\w)\(.+\)$/, '(…)');
  const cut = `${expression.slice(0, EXPRESSION_LENGTH_MAX - 1)}…`;
  return [expression, withoutArguments].find(fits) ?? cut;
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
