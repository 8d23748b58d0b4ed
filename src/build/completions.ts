// Derives the completions of the Code panel's editor from the types of an editable function.

import * as ts from '@typescript/native/ast';
import {
  type Checker,
  SignatureKind,
  type Type,
  type Symbol as TypedName,
} from '@typescript/native/sync';
import type { SymbolName } from '../kit/play/breakpoint.ts';
import { findDeclaration } from '../tools/code/symbols.ts';
import type { KnownName } from '../tools/runner/known-names.ts';
import { type CheckedFiles, descendantsOf } from './type-checker.ts';

/** The number of dots in the longest expression that is certain to be completed. */
const DEPTH_MAX = 3;

/** Returns the function's parameters, its variables and `this`, followed by their members. */
export function completionsOf(
  { checker, treeOf }: CheckedFiles,
  editable: SymbolName,
): KnownName[] {
  const variables = variablesOf(treeOf(editable.path), editable);
  /** The types whose members are listed. A type's key is its index. */
  const queue: { readonly type: Type; readonly depth: number; readonly isThis: boolean }[] = [];

  const register = (name: string, declared: Type, depth: number) => {
    const { signature, type } = signatureOf(checker, declared);
    const isNew = !queue.some((one) => one.type === type);
    if (type && isNew && depth < DEPTH_MAX) queue.push({ type, depth, isThis: name === 'this' });
    const key = queue.findIndex((one) => one.type === type);
    return { name, signature: name + signature, type: String(key), message: '' };
  };

  const names: KnownName[] = [...variables].map(([name, node]) =>
    register(name, checker.getTypeAtLocation(node) as Type, 0),
  );
  for (const [key, { type, depth, isThis }] of queue.entries())
    for (const member of checker.getPropertiesOfType(type)) {
      // The checker prefixes a private name with the ID of its class.
      const name = member.name.replace(/^.*@#/, '#');
      if (name.includes('@') || (name.startsWith('#') && !isThis)) continue;
      const declared = checker.getTypeOfSymbol(member) as Type;
      const [message = ''] = member.getDocumentationComment(checker).split(/(?<=\.)\s+(?=[A-Z`])/);
      const known = register(name, declared, isBuiltIn(member) ? DEPTH_MAX : depth + 1);
      names.push({ ...known, of: String(key), message: message.replaceAll('`', '') });
    }
  return names;
}

/** Returns a node that has the type of each variable. */
function variablesOf(tree: ts.SourceFile, editable: SymbolName): Map<string, ts.Node> {
  const { start, end } = findDeclaration(tree.text, editable).node;
  const variables = new Map<string, ts.Node>();
  for (const node of descendantsOf(tree)) {
    if (node.end <= start || node.pos >= end) continue;
    if (ts.isClassDeclaration(node)) variables.set('this', node);
    const declares =
      ts.isParameterDeclaration(node) ||
      ts.isVariableDeclaration(node) ||
      ts.isBindingElement(node);
    if (declares && node.name && ts.isIdentifier(node.name) && !variables.has(node.name.text))
      variables.set(node.name.text, node.name);
  }
  return variables;
}

/** Returns the text that follows a name, and the type of the name's value or of its call's result. */
function signatureOf(checker: Checker, declared: Type): { signature: string; type?: Type } {
  const defined = checker.getNonNullableType(declared) as Type;
  const [call] = checker.getSignaturesOfType(defined, SignatureKind.Call);
  const result = call ? (checker.getReturnTypeOfSignature(call) as Type) : declared;
  const parameters = call?.getParameters().map(({ name }) => name);
  const text = checker.typeToString(result).replace(/<T?ArrayBuffer(Like)?>/g, '');
  const signature = parameters ? `(${parameters.join(', ')}): ${text}` : `: ${text}`;
  const type = call ? (checker.getNonNullableType(result) as Type) : defined;
  // All arrays share one list of members, as do all maps.
  if (type.isTypeReference() && isBuiltIn(type.getSymbol()))
    return { signature, type: type.getTarget() };
  const variants = type.isUnionType() ? type.getTypes() : [type];
  return variants.every((one) => one.isObjectType() || one.isIntersectionType())
    ? { signature, type }
    : { signature };
}

function isBuiltIn(name: TypedName | undefined): boolean {
  return name?.declarations[0]?.path.endsWith('.d.ts') ?? false;
}
