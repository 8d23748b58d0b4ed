// Uses the TypeScript compiler to find the engine source line that emits each event type.
//
// The types are declared in engine/trace/events*.ts. An emitter is an object literal with one of
// them as its `type`, outside that directory. tests/conventions/conventions.extended.test.ts requires one emitter for each type.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';
import { findFiles } from './find-files.mjs';

/** @typedef {{ file: string, line: number }} Place `file` from the project's root, `line` from 1 */

/**
 * Returns the emitters of every declared event type.
 * @param {string} root the project's directory
 * @returns {Map<string, Place[]>}
 */
export function findEmitters(root) {
  const read = (file) => readFileSync(join(root, file), 'utf8');
  const types = findFiles('engine/trace/events*.ts', root).map(read).flatMap(declaredTypes);
  const emitters = new Map(types.map((type) => [type, []]));
  for (const file of findFiles('engine/**/*.ts', root)) {
    const text = read(file);
    const mayEmit = text.matchAll(/type: '(.+?)'/g).some(([, type]) => emitters.has(type));
    if (!mayEmit || file.startsWith('engine/trace/')) continue;
    for (const { type, line } of typedObjectsIn(text)) emitters.get(type)?.push({ file, line });
  }
  return emitters;
}

/**
 * Finds the object literals with a literal `type`.
 * @param {string} text
 * @returns {{ type: string, line: number }[]}
 */
export function typedObjectsIn(text) {
  return typeProperties(text)
    .filter((node) => ts.isPropertyAssignment(node) && ts.isStringLiteral(node.initializer))
    .map((node) => ({
      type: node.initializer.text,
      line: node.getSourceFile().getLineAndCharacterOfPosition(node.getStart()).line + 1,
    }));
}

/** Returns the types that a union of events declares. @param {string} text @returns {string[]} */
export function declaredTypes(text) {
  return typeProperties(text)
    .filter((node) => ts.isPropertySignature(node) && ts.isLiteralTypeNode(node.type))
    .map((node) => node.type.literal.text);
}

/** Returns the nodes that are named `type`. @param {string} text @returns {ts.Node[]} */
function typeProperties(text) {
  const found = [];
  const visit = (node) => {
    if (node.name?.text === 'type') found.push(node);
    ts.forEachChild(node, visit);
  };
  visit(ts.createSourceFile('x.ts', text, ts.ScriptTarget.Latest, true));
  return found;
}
