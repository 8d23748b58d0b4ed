// Compiles a TypeScript enum to JavaScript without moving any initializer to another line.
//
//     enum Op {             const Op = {}; { const ferrisAdd = ...; const Put = ferrisAdd("Put");
//       Put,
//       Next = Put + 1,       ferrisAdd("Next", Put + 1); }
//     }
//
// A const enum is compiled in the same way, instead of being inlined.

import { type AnyNode, childrenOf, type Edit } from './syntax-tree.ts';

interface Member {
  readonly id: { readonly name?: string; readonly value?: string };
  readonly initializer?: AnyNode;
}

/** Defines members. A number also maps back to its name, and the default is the next number. */
const ADDER =
  '((members, last = -1) => (name, value = last + 1) => {' +
  "if (typeof value !== 'string') members[value] = name;" +
  'return members[name] = last = value; })';

/** Returns edits that replace everything in the declaration except the initializers. */
export function enumEdits({ start, end, ...fields }: AnyNode): Edit[] {
  const { name } = fields['id'] as { readonly name: string };
  const members = fields['members'] as readonly Member[];
  const used = new Set(members.flatMap(({ initializer }) => variablesIn(initializer)));
  const edits: Edit[] = [];
  let at = start;
  let text = `const ${name} = {}; { const ferrisAdd = ${ADDER}(${name});`;
  for (const { id, initializer } of members) {
    const key = String(id.name ?? id.value);
    if (used.has(key) && key !== name) text += `const ${key} = `;
    text += `ferrisAdd(${JSON.stringify(key)}`;
    if (initializer) {
      edits.push({ start: at, end: initializer.start, text: `${text}, ` });
      at = initializer.end;
      text = '';
    }
    text += ');';
  }
  return [...edits, { start: at, end, text: `${text}}` }];
}

/** Returns the variables that an initializer uses, which may be earlier members. */
function variablesIn(node: AnyNode | undefined): string[] {
  if (node === undefined) return [];
  const { type, name, object, computed } = node;
  if (type === 'Identifier') return [name as string];
  if (type === 'MemberExpression' && !computed) return variablesIn(object as AnyNode);
  return childrenOf(node).flatMap(variablesIn);
}
