// Converts TypeScript to JavaScript with the same line numbers. without-types.ts erases the types,
// and the edits collected here handle the syntax that cannot simply be erased.

import { enumEdits } from './enums.ts';
import { parameterPropertyEdits } from './parameter-properties.ts';
import { type AnyNode, type Edit, edited, insertion } from './syntax-tree.ts';
import { type Read, withoutTypes } from './without-types.ts';

/** The modules that declare the workshops' interfaces. Their capitalized exports are types. */
const TYPE_MODULES = /^(?:ferrisdb|\.\/api(?:\.[jt]s)?)$/;

/** Returns a module with the same imports and exports. */
export function toJavaScript(code: string): Read {
  const compiler = new Compiler(code);
  const read = withoutTypes(code, (node) => compiler.visit(node));
  return 'code' in read ? { code: compiler.write(read.code) } : read;
}

export class Compiler {
  readonly #code: string;
  readonly #edits: Edit[] = [];

  constructor(code: string) {
    this.#code = code;
  }

  /** Must be called for a node before its children. */
  visit(node: AnyNode): void {
    const { type, start, end } = node;
    if (type === 'TSEnumDeclaration') this.#edits.push(...enumEdits(node));
    if (type === 'ClassDeclaration' || type === 'ClassExpression')
      this.#edits.push(...parameterPropertyEdits(this.#code, node));
    // Without parentheses, `() => <T>{ ... }` would become a function with a block.
    if (type === 'TSTypeAssertion') this.wrap(start, end, '(', ')');
    if (type === 'ImportDeclaration' && importsOnlyTypes(node)) this.replace(start, end, ';');
  }

  /** Surrounds a range. At the same offset, outer nodes open first and close last. */
  wrap(start: number, end: number, opening: string, closing: string): void {
    this.#edits.push(insertion(start, opening));
    this.#edits.unshift(insertion(end, closing));
  }

  replace(start: number, end: number, text: string): void {
    this.#edits.push({ start, end, text });
  }

  /** @param code the source with its types blanked out and all offsets preserved */
  write(code: string): string {
    return edited(code, this.#edits);
  }
}

/** Detects an import of types that is not written as `import type`. */
export function importsOnlyTypes({ source, specifiers }: AnyNode): boolean {
  const isTypeModule = TYPE_MODULES.test((source as { value: string }).value);
  const list = specifiers as readonly { importKind?: string; local: { name: string } }[];
  return (
    list.length > 0 &&
    list.every(
      (one) => one.importKind === 'type' || (isTypeModule && /^[A-Z]/.test(one.local.name)),
    )
  );
}
