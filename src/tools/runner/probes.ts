// Adds probes to the reader's code, through which a replay reads variables as a debugger would.
//
//     function start(node) {       function start(node) {ferrisProbe.onscope?.({log: () => log});
//       let log = [];                let log = [];
//       ... log.length = 0;          ... {log.length = 0; ferrisProbe.onstep?.('write');}
//
// A probe without a listener costs one property lookup, because `?.` skips its arguments.

import type { StepKind } from './harness.ts';
import { type AnyNode, boundNames, childrenOf, declaredNames } from './syntax-tree.ts';
import type { Compiler } from './to-javascript.ts';

const WRITE = /^(?:Assignment|Update)Expression$/;
const FUNCTION = /^(?:Arrow)?Function(?:Declaration|Expression)$/;
const MUTATING_METHOD = /^(?:push|pop|shift|splice|set)$/;

export function addProbes(node: AnyNode, compiler: Compiler): void {
  if (FUNCTION.test(node.type)) probeFunction(node, compiler);
  else if (node.type === 'ClassBody') probePrivateFields(node, compiler);
  else if (node.type === 'ExpressionStatement' && writes(node))
    compiler.wrap(node.start, node.end, '{', `;${stepProbe('write')}}`);
  else if (node.type === 'ReturnStatement' && !node['argument'])
    compiler.wrap(node.start, node.end, `{${stepProbe('return')}`, '}');
}

/** Returns a statement that reports the variables with these names. */
export function scopeProbe(names: readonly string[]): string {
  return `ferrisProbe.onscope?.({${names.map((name) => `${name}: () => ${name}`).join()}});`;
}

const stepProbe = (kind: StepKind): string => `ferrisProbe.onstep?.('${kind}');`;

/** Only a variable that an inner function uses can outlive the call. */
function probeFunction(node: AnyNode, compiler: Compiler): void {
  const body = node['body'] as AnyNode | undefined;
  if (body?.type !== 'BlockStatement') return;
  const used = new Set(namesInFunctions(body, false));
  const names = [
    ...(node['params'] as readonly AnyNode[]).flatMap(boundNames),
    ...declaredNames(body['body'] as readonly AnyNode[]),
  ].filter((name) => used.has(name));
  compiler.replace(
    body.start,
    body.start + 1,
    `{${names.length > 0 ? scopeProbe(names) : ''}${stepProbe('call')}`,
  );
}

function namesInFunctions(node: AnyNode, isInside: boolean): string[] {
  if (node.type === 'Identifier') return isInside ? [node['name'] as string] : [];
  const isFunction = isInside || FUNCTION.test(node.type);
  return childrenOf(node).flatMap((child) => namesInFunctions(child, isFunction));
}

function probePrivateFields(body: AnyNode, compiler: Compiler): void {
  const readers = childrenOf(body)
    .filter((member) => member.type === 'PropertyDefinition' && !member['static'])
    .map((member) => member['key'] as AnyNode)
    .filter(({ type }) => type === 'PrivateIdentifier')
    .map(({ name }) => `${name}: () => this.#${name}`);
  if (readers.length === 0) return;
  const field = `#ferrisFields = ferrisProbe.onscope?.({${readers.join()}}, this);`;
  compiler.replace(body.start, body.start + 1, `{${field}`);
}

function writes(node: AnyNode): boolean {
  const method = (node['callee'] as { property?: { name?: string } } | undefined)?.property?.name;
  if (WRITE.test(node.type) || MUTATING_METHOD.test(method ?? '')) return true;
  return childrenOf(node).some(writes);
}
