// Strips TypeScript types by overwriting them with spaces, leaving JavaScript with every character
// at its original offset. Types are not checked.
//
// The parser also reports the line of a syntax error, which `import()` does not do in any browser.

import { tsPlugin } from '@sveltejs/acorn-typescript';
import { type Node, Parser } from 'acorn';
import { type AnyNode, Fault, isNode } from './syntax-tree.ts';

export type Read =
  | { readonly code: string }
  /** The code is invalid, or uses TypeScript syntax that cannot simply be erased. */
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
    const line = code.slice(0, at).split('\n').length;
    if (error instanceof Fault) return { message: error.message, line };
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
function parse(code: string): Node {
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

/** TypeScript constructs that generate runtime code, and so cannot be erased. */
const CODE: Readonly<Record<string, string>> = {
  TSEnumDeclaration: 'An enum',
  TSModuleDeclaration: 'A namespace',
  TSParameterProperty: 'A parameter property',
};

const MORE_THAN_TYPE =
  'is not supported, because the editor only strips types and does not compile TypeScript.';

const MODIFIERS = /\b(?:abstract|declare|override|private|protected|public|readonly)\b/g;

class Eraser {
  text: string;
  readonly #visit: Visit;

  constructor(code: string, visit: Visit) {
    this.text = code;
    this.#visit = visit;
  }

  visit(node: AnyNode, isInFunction: boolean): void {
    const { type, start, ...fields } = node;
    const code = CODE[type];
    if (this.#eraseWhole(node)) return;
    if (code !== undefined) throw new Fault(start, `${code} ${MORE_THAN_TYPE}`);
    this.#visit(node, isInFunction);
    this.#eraseWords(node);
    const isInside = isInFunction || /Function/.test(type);
    const children = AROUND.has(type) ? [fields['expression']] : Object.values(fields).flat();
    for (const child of children) if (isNode(child)) this.visit(child, isInside);
  }

  #eraseWhole(node: AnyNode): boolean {
    const { type, start, end } = node;
    const isOnly = isTypeOnly(node);
    if (TYPES.has(type)) this.#erase(start, end);
    else if (isOnly && type.endsWith('Specifier')) this.#eraseListed(start, end);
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
      if (optional || definite) this.#eraseMark(name.end);
    }
    if ((type === 'Identifier' && optional) || (type === 'VariableDeclarator' && definite))
      this.#eraseMark(start);
    const interfaces = (fields['implements'] ?? []) as readonly Node[];
    const first = interfaces[0];
    const last = interfaces.at(-1);
    if (first && last) this.#erase(this.text.lastIndexOf('implements', first.start), last.end);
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

  /** Erases an import or export specifier and its trailing comma. */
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
  if (importKind === 'type' || exportKind === 'type') return true;
  if (abstract === true && !type.startsWith('Class')) return true;
  return [declaration, value].some((child) => isNode(child) && TYPE_STATEMENTS.has(child.type));
}

/** Replaces everything except line breaks with spaces. */
function blank(text: string): string {
  return text.replace(/[^\r\n]/g, ' ');
}
