// Strips TypeScript types by overwriting them with spaces, leaving JavaScript with every character
// at its original offset. Types are not checked. Enums and parameter properties generate code, so
// to-javascript.ts compiles them afterward.
//
// The parser also reports the line of a syntax error, which `import()` does not do in any browser.

import { tsPlugin } from '@sveltejs/acorn-typescript';
import { type Node, Parser } from 'acorn';
import { missingBrace } from './missing-brace.ts';
import { type AnyNode, childrenOf, Fault, isNode, lineAt } from './syntax-tree.ts';

export type Read =
  | { readonly code: string }
  /** The code is invalid, or uses unsupported syntax. */
  | { readonly message: string; readonly line: number };

const TypeScriptParser = Parser.extend(tsPlugin());

/** Called for each node that is not a type. */
type Visit = (node: AnyNode, isInFunction: boolean) => void;

export function withoutTypes(code: string, visit: Visit = () => {}): Read {
  try {
    const eraser = new Eraser(code, visit);
    eraser.visit(parse(code) as AnyNode, false);
    return { code: eraser.text };
  } catch (error) {
    if (!(error instanceof SyntaxError) || !('pos' in error)) throw error;
    const at = error.pos as number;
    const line = lineAt(code, at);
    if (error instanceof Fault) return { message: error.message, line };
    const brace = missingBrace(code, at);
    if (brace) return { ...brace, message: `SyntaxError: ${brace.message}` };
    const token = /^(?:[\w$]+|\S)/.exec(code.slice(at))?.[0] ?? 'end of the code';
    const message = error.message
      .replace(/ \(\d+:\d+\)$/, '')
      .replace(/^Unexpected token$/, `Unexpected ${token}`);
    return { message: `SyntaxError: ${message}`, line };
  }
}

/**
 * Falls back to the JavaScript parser, since the TypeScript one rejects a function named `assert`.
 */
export function parse(code: string): Node {
  const options = { sourceType: 'module', ecmaVersion: 'latest' } as const;
  try {
    return TypeScriptParser.parse(code, options);
  } catch (error) {
    try {
      return Parser.parse(code, options);
    } catch {
      throw error;
    }
  }
}

/** Type nodes that occur inside an expression, a parameter or a class header. */
const TYPES = new Set([
  'TSTypeAnnotation',
  'TSTypeParameterDeclaration',
  'TSTypeParameterInstantiation',
]);

/** Statements and members that exist only at the type level. */
const TYPE_STATEMENTS = new Set([
  'TSDeclareFunction',
  'TSDeclareMethod',
  'TSIndexSignature',
  'TSInterfaceDeclaration',
  'TSTypeAliasDeclaration',
]);

/** `x as T`, `x satisfies T`, `<T>x`, `x!`. */
const AROUND = new Set([
  'TSAsExpression',
  'TSSatisfiesExpression',
  'TSTypeAssertion',
  'TSNonNullExpression',
]);

/** TypeScript constructs that are neither erased nor compiled, with their alternatives. */
const UNSUPPORTED: Readonly<Record<string, string>> = {
  TSModuleDeclaration:
    'A namespace that contains values is not supported. Declare them at the top level, or in an object.',
  TSImportEqualsDeclaration:
    '`import name = ...` is not supported. Declare what you need with `const` or `type`.',
  TSExportAssignment: '`export =` is not supported. Write `export function` instead.',
  Decorator: 'Decorators are not supported. Call the function directly instead.',
};

const NO_ACCESSOR = '`accessor` is not supported. Use a plain field, or a getter and a setter.';

const MODIFIERS = /\b(?:abstract|declare|override|private|protected|public|readonly)\b/g;

class Eraser {
  text: string;
  readonly #visit: Visit;

  constructor(code: string, visit: Visit) {
    this.text = code.replace(/^#!.*/, blank);
    this.#visit = visit;
  }

  visit(node: AnyNode, isInFunction: boolean): void {
    const { type, start, ...fields } = node;
    const unsupported = fields['accessor'] ? NO_ACCESSOR : UNSUPPORTED[type];
    if (this.#eraseWhole(node)) return;
    if (unsupported !== undefined) throw new Fault(start, unsupported);
    this.#visit(node, isInFunction);
    this.#eraseWords(node);
    const isInside = isInFunction || /Function/.test(type);
    const children = AROUND.has(type) ? [fields['expression'] as AnyNode] : childrenOf(node);
    for (const child of children) this.visit(child, isInside);
    if (type === 'ArrowFunctionExpression') this.#joinArrow(node);
    else if (this.text[node.end - 1] === ' ') this.#terminate(node);
  }

  #eraseWhole(node: AnyNode): boolean {
    const { type, start, end } = node;
    const isThis = type === 'Identifier' && node['name'] === 'this' && 'typeAnnotation' in node;
    const isOnly = isThis || isTypeOnly(node);
    if (TYPES.has(type)) this.#erase(start, end);
    else if (isThis || (isOnly && type.endsWith('Specifier'))) this.#eraseListed(start, end);
    else if (isOnly) this.#eraseStatement(start, end);
    return isOnly || TYPES.has(type);
  }

  /** Erases the type syntax around an expression, and keeps the expression. */
  #eraseAround({ type, start, end, ...fields }: AnyNode): void {
    const annotation = fields['typeAnnotation'] as Node | undefined;
    if (annotation === undefined) this.#erase(end - 1, end);
    else if (type === 'TSTypeAssertion')
      this.#erase(start, this.text.indexOf('>', annotation.end) + 1);
    else {
      const word = type === 'TSAsExpression' ? 'as' : 'satisfies';
      this.#erase(this.text.lastIndexOf(word, annotation.start - 1), end);
    }
  }

  /** Erases syntax that has no node of its own: `private`, `x?`, `x!`, `implements T`. */
  #eraseWords(node: AnyNode): void {
    const { type, start, ...fields } = node;
    const { optional, definite } = fields;
    if (AROUND.has(type)) this.#eraseAround(node);
    const name = (fields['key'] ?? fields['id']) as Node | undefined;
    if (name && /^(?:Class|Method|Property)De/.test(type)) {
      const head = this.text.slice(start, name.start);
      this.#replace(start, head.replace(MODIFIERS, blank));
      // Without its modifier, `*name()` or `[name]()` would continue the previous field.
      if (/^ +[*[]/.test(this.text.slice(start, name.start))) this.#replace(start, ';');
      if (optional || definite) this.#eraseMark(name.end);
    }
    if (type === 'TSParameterProperty') {
      const parameter = fields['parameter'] as AnyNode;
      this.#erase(start, ((parameter['left'] ?? parameter) as Node).start);
    }
    if ((type === 'Identifier' && optional) || (type === 'VariableDeclarator' && definite))
      this.#eraseMark(start);
    const interfaces = (fields['implements'] ?? []) as readonly Node[];
    const first = interfaces[0];
    const last = interfaces.at(-1);
    if (first && last) this.#erase(this.text.lastIndexOf('implements', first.start), last.end);
  }

  /** Moves the parentheses over erased lines, since `=>` cannot follow a line break. */
  #joinArrow({ returnType, typeParameters }: AnyNode): void {
    if (isNode(typeParameters) && this.#spansLines(typeParameters))
      this.#move(this.text.indexOf('(', typeParameters.end), typeParameters.start);
    if (isNode(returnType) && this.#spansLines(returnType))
      this.#move(this.text.lastIndexOf(')', returnType.start), returnType.end - 1);
  }

  /** Adds a semicolon where only an erased type separated a statement from the next line. */
  #terminate({ type, end }: AnyNode): void {
    const isStatement = /(?:Statement|Declaration)$/.test(type);
    const wouldContinue = isStatement && /^\s*[([`]/.test(this.text.slice(end));
    if (wouldContinue || type === 'PropertyDefinition') this.#replace(end - 1, ';');
  }

  #spansLines({ start, end }: Node): boolean {
    return this.text.slice(start, end).includes('\n');
  }

  #move(from: number, to: number): void {
    this.#replace(to, this.text.charAt(from));
    this.#erase(from, from + 1);
  }

  /** Erases the first `?` or `!` at or after `from`. */
  #eraseMark(from: number): void {
    const at = from + this.text.slice(from).search(/[?!]/);
    this.#erase(at, at + 1);
  }

  /** Leaves a semicolon, so that the surrounding lines cannot merge into one statement. */
  #eraseStatement(start: number, end: number): void {
    this.#erase(start, end);
    this.#replace(start, ';');
  }

  /** Erases a specifier or a `this` parameter, and its trailing comma. */
  #eraseListed(start: number, end: number): void {
    const comma = /^\s*,/.exec(this.text.slice(end))?.[0] ?? '';
    this.#erase(start, end + comma.length);
  }

  #erase(start: number, end: number): void {
    this.#replace(start, blank(this.text.slice(start, end)));
  }

  #replace(start: number, text: string): void {
    this.text = this.text.slice(0, start) + text + this.text.slice(start + text.length);
  }
}

/** Reports whether a statement, member or specifier is type-only. */
function isTypeOnly({ type, ...fields }: AnyNode): boolean {
  const { declare, abstract, importKind, exportKind, declaration, value } = fields;
  if (TYPE_STATEMENTS.has(type) || declare === true) return true;
  if (type === 'TSModuleDeclaration') return isTypeOnly(fields['body'] as AnyNode);
  if (type === 'TSModuleBlock') return (fields['body'] as AnyNode[]).every(isTypeOnly);
  if (type === 'ExportNamedDeclaration' && isNode(declaration)) return isTypeOnly(declaration);
  if (importKind === 'type' || exportKind === 'type') return true;
  if (abstract === true && !type.startsWith('Class')) return true;
  return [declaration, value].some((child) => isNode(child) && TYPE_STATEMENTS.has(child.type));
}

/** Replaces everything except line breaks with spaces. */
function blank(text: string): string {
  return text.replace(/[^\r\n]/g, ' ');
}
