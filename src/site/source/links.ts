// Resolves the names in a source file to the source pages that declare them.

import { statSync } from 'node:fs';
import { relative } from 'node:path';
import * as ts from '@typescript/native/ast';
import { SymbolFlags, type Symbol as TypedName } from '@typescript/native/sync';
import { type CheckedFiles, checkFiles, descendantsOf } from '../../build/type-checker.ts';
import { sourceUrl } from '../../kit/page/source-url.ts';
import { type Declaration, declarationsIn } from '../../tools/code/symbols.ts';
import { textOf } from '../status/source.ts';

let loaded: { readonly version: string; readonly files: CheckedFiles } | undefined;
const parsed = new Map<string, { readonly text: string; readonly found: Declaration[] }>();

/** Returns the declarations of a file, or none if it is not TypeScript. */
export function declarationsOf(path: string): readonly Declaration[] {
  if (!path.endsWith('.ts')) return [];
  const text = textOf(path);
  if (parsed.get(path)?.text !== text) parsed.set(path, { text, found: declarationsIn(text) });
  return parsed.get(path)?.found ?? [];
}

/**
 * Returns the address of each import, type and called function that a published file declares, by the
 * offset at which its name ends. The file itself must be published.
 */
export function linksOf(path: string, published: readonly string[]): Map<number, string> {
  const links = new Map<number, string>();
  if (!path.endsWith('.ts')) return links;
  const { checker, treeOf } = currentFiles(published.filter((one) => one.endsWith('.ts')));
  const references = descendantsOf(treeOf(path)).flatMap((node) => referenceIn(node) ?? []);
  const names = checker.getSymbolAtLocation(references);
  const addresses = new Map<string, string | undefined>();
  for (const [index, reference] of references.entries()) {
    const name = names[index];
    if (!name) continue;
    const isType = ts.isTypeReferenceNode(reference.parent);
    const key = `${name.id} ${isType}`;
    if (!addresses.has(key)) {
      const original = name.flags & SymbolFlags.Alias ? checker.getAliasedSymbol(name) : name;
      addresses.set(key, addressOf(original, isType, published));
    }
    const address = addresses.get(key);
    if (address) links.set(reference.end, address);
  }
  return links;
}

/**
 * Loads the files again if one has changed, as it can under the development server. A missing file
 * fails its own source page, and not every page that has a listing.
 */
function currentFiles(paths: readonly string[]): CheckedFiles {
  const modifiedMs = (path: string) => statSync(path, { throwIfNoEntry: false })?.mtimeMs;
  const version = paths.map((path) => `${path} ${modifiedMs(path)}`).join();
  if (loaded?.version !== version) {
    loaded?.files.close();
    loaded = { version, files: checkFiles(paths) };
  }
  return loaded.files;
}

/** Returns the name that a node imports, calls or uses as a type. */
function referenceIn(node: ts.Node): ts.Node | undefined {
  if (ts.isImportSpecifier(node)) return node.name;
  if (ts.isTypeReferenceNode(node)) return node.typeName;
  if (!ts.isCallExpression(node) && !ts.isNewExpression(node)) return undefined;
  if (ts.isPropertyAccessExpression(node.expression)) return node.expression.name;
  return ts.isIdentifier(node.expression) ? node.expression : undefined;
}

function addressOf(
  name: TypedName,
  isType: boolean,
  published: readonly string[],
): string | undefined {
  const nodes = name.declarations.flatMap(
    (one) => (!one.path.endsWith('.d.ts') && one.resolve()) || [],
  );
  // A name can be declared twice, as a value and as a type.
  const declaresType = (one: ts.Node) =>
    ts.isTypeAliasDeclaration(one) || ts.isInterfaceDeclaration(one);
  const node = nodes.findLast((one) => declaresType(one) === isType) ?? nodes[0];
  if (!node) return undefined;
  // The method of a union has a declaration in each variant, and any of them may run.
  const isMember = (name.flags & SymbolFlags.ClassMember) !== 0;
  if (isMember && nodes.some(({ parent }) => parent !== node.parent)) return undefined;

  const tree = node.getSourceFile();
  const path = relative('.', tree.fileName).replaceAll('\\', '/');
  const statement = ts.isVariableDeclaration(node) ? node.parent.parent : node;
  if (!published.includes(path) || !(isMember || statement.parent === tree)) return undefined;
  const line = tree.getLineAndCharacterOfPosition(node.getStart()).line + 1;
  const declarations = declarationsOf(path);
  const symbol = declarations.find((one) => one.line === line)?.symbol;
  const hasAnchor = declarations.find((one) => one.symbol === symbol)?.line === line;
  return sourceUrl({ path, symbol: hasAnchor ? symbol : `L${line}` });
}
