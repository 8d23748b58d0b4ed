// Transforms the reader's code into a module that is loaded once and can be started many times.
//
//     in the editor                         in the module
//     1  export function open(files) {      export default (ferrisRound, ..., open) => (globalThis) => {... function open(files) {
//     2    for (const name of files.list())   for (const name of files.list())
//     3      read(name);                      {ferrisRound(2);read(name);}
//     4  }                                  }
//                                           return (name) => name === 'open' ? open : ...;};
//
// 1. The code becomes a function body, so each call gets fresh variables.
// 2. Line numbers are preserved, so stack traces match the editor.
// 3. Every loop iteration is counted, along with the line on which the loop starts.
// 4. `open` is a parameter of the outer function. It shadows any global of that name, so it is
//    undefined if the reader does not declare it.
// 5. Parameters also shadow the timers, clocks, randomness and console (globals.ts).
// 6. Every `await` passes through `ferrisAwait`, so that a simulation can reject it.
// 7. A simulated server gets probes, so that a replay can show its variables (probes.ts).

import { addProbes, scopeProbe } from './probes.ts';
import { type AnyNode, declaredNames, Fault, lineAt } from './syntax-tree.ts';
import { Compiler, importsOnlyTypes } from './to-javascript.ts';
import { withoutTypes } from './without-types.ts';

export type ProgramText =
  | { readonly text: string }
  /** The reason that the code cannot run, and the offending line. */
  | { readonly message: string; readonly line: number };

/** @param functionName the function that the harness requires; falls back to the default export */
export function programText(code: string, functionName: string): ProgramText {
  const writer = new Writer(code, functionName);
  const read = withoutTypes(code, (node, isInFunction) => writer.visit(node, isInFunction));
  return 'code' in read ? { text: writer.write(read.code) } : read;
}

const GLOBALS =
  '{setTimeout, setInterval, queueMicrotask, clearTimeout, performance, Date, Math, crypto, console}';
const GLOBAL_OBJECT = 'globalThis, self = globalThis, window = globalThis, global = globalThis';

/** The function that starts a simulated server. Other programs may be timed, so they get no probes. */
const PROBED_FUNCTION = 'start';

const NO_IMPORT =
  'Imports are not supported here, so your code must declare everything that it uses. ' +
  'For types, use `import type`.';
const NO_AWAIT =
  'Top-level `await` is not supported here. Move it into an async function, or remove it.';

class Writer {
  readonly #code: string;
  readonly #functionName: string;
  readonly #compiler: Compiler;
  /** Maps each export and top-level declaration to its local name. */
  readonly #locals = new Map([['default', 'ferrisDefault']]);

  constructor(code: string, functionName: string) {
    this.#code = code;
    this.#compiler = new Compiler(code);
    this.#functionName = functionName;
    this.#locals.set(functionName, functionName);
  }

  visit(node: AnyNode, isInFunction: boolean): void {
    const { type, start, end, source } = node;
    const isWaiting = type === 'AwaitExpression' || (type === 'ForOfStatement' && node['await']);
    if (isWaiting && !isInFunction) throw new Fault(start, NO_AWAIT);
    if (this.#functionName === PROBED_FUNCTION) addProbes(node, this.#compiler);
    if (type === 'Program') this.#declare(node['body'] as readonly AnyNode[]);
    else if (type === 'ImportDeclaration' && !importsOnlyTypes(node))
      throw new Fault(start, NO_IMPORT);
    else if (/^Export/.test(type) && source) throw new Fault(start, NO_IMPORT);
    else if (type === 'ExportNamedDeclaration') this.#export(node);
    else if (type === 'ExportDefaultDeclaration') this.#exportDefault(node);
    else if (/^(?:For|While|DoWhile)/.test(type)) this.#countRounds(node);
    else if (type === 'AwaitExpression')
      this.#compiler.wrap(start + 'await'.length, end, ' ferrisAwait(', ')');
    else this.#compiler.visit(node);
  }

  /** @param code the source with its types blanked out and all offsets preserved */
  write(code: string): string {
    const parameters = `ferrisRound, ferrisAwait, ferrisProbe, ${GLOBALS}, ${this.#functionName}`;
    const head = `export default (${parameters}) => (${GLOBAL_OBJECT}) => (() => {`;
    const body = `let ferrisDefault;${this.#compiler.write(code)}`;
    const lookup = [...this.#locals]
      .map(([name, local]) => `ferrisName === ${JSON.stringify(name)} ? ${local} : `)
      .join('');
    const probe =
      this.#functionName === PROBED_FUNCTION ? scopeProbe([...this.#locals.values()]) : '';
    return `${head}${body}\n;${probe}return (ferrisName) => ${lookup}undefined;})();`;
  }

  #declare(statements: readonly AnyNode[]): void {
    for (const name of declaredNames(statements)) this.#locals.set(name, name);
  }

  #export({ start, end, ...fields }: AnyNode): void {
    const hasDeclaration = Boolean(fields['declaration']);
    this.#compiler.replace(
      start,
      hasDeclaration ? start + 'export'.length : end,
      hasDeclaration ? '' : ';',
    );
    for (const { local, exported } of fields['specifiers'] as readonly Specifier[])
      this.#locals.set(exported.name, local.name);
  }

  #exportDefault({ start, end, ...fields }: AnyNode): void {
    const { type, id } = fields['declaration'] as AnyNode & { readonly id?: { name: string } };
    const head = /^export\b[\s\S]*?\bdefault\b/.exec(this.#code.slice(start))?.[0] ?? '';
    const hasName = /Declaration$/.test(type) && id;
    if (hasName) this.#locals.set('default', id.name);
    this.#compiler.replace(start, start + head.length, hasName ? '' : 'ferrisDefault =');
    if (!hasName) this.#compiler.wrap(end, end, '', ';');
  }

  #countRounds({ start, ...fields }: AnyNode): void {
    const body = fields['body'] as AnyNode;
    const round = `ferrisRound(${lineAt(this.#code, start)});`;
    if (body.type === 'BlockStatement')
      this.#compiler.replace(body.start, body.start + 1, `{${round}`);
    else this.#compiler.wrap(body.start, body.end, `{${round}`, '}');
  }
}

/** `local as exported` in a list of exports. */
interface Specifier {
  readonly local: { readonly name: string };
  readonly exported: { readonly name: string };
}
