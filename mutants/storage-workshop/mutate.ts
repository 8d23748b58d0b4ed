// Generates mutants of a program from its syntax tree. Each mutant has one small change: an
// operator, a condition, a constant, or a removed statement, call or argument.

import { type AnyNode, lineAt } from '../../src/tools/runner/syntax-tree.ts';
import { withoutTypes } from '../../src/tools/runner/without-types.ts';

export interface Mutant {
  /** The enclosing declaration and the change, such as `isIn: key < to → key <= to`. */
  readonly name: string;
  readonly line: number;
  readonly code: string;
}

/** Replaces `node` with `text`. */
type Change = readonly [node: AnyNode, text: string];

const OPERATORS: Readonly<Record<string, string>> = {
  '<': '<=',
  '<=': '<',
  '>': '>=',
  '>=': '>',
  '===': '!==',
  '!==': '===',
  '+': '-',
  '-': '+',
  '^': '|',
  '??': '||',
};

/** Methods that return the type of their receiver, so the call can be removed. */
const REMOVABLE_METHODS = new Set([
  'filter',
  'padStart',
  'slice',
  'sort',
  'subarray',
  'toReversed',
]);
/** Functions and constructors whose argument can replace their result. */
const REMOVABLE_FUNCTIONS = new Set(['frame', 'Map', 'Number', 'sorted']);

const NAME_CHARACTERS_MAX = 48;

export function mutantsOf(source: string): Mutant[] {
  const nodes: AnyNode[] = [];
  const read = withoutTypes(source, (node) => nodes.push(node));
  if ('message' in read) throw new Error(read.message);
  const { code } = read;
  const counts = new Map<string, number>();
  const changes = nodes.flatMap((node) => changesOf(node, code));
  return changes.map(([node, text]) => {
    const around = nodes.filter(({ start, end }) => start <= node.start && node.end <= end);
    const within = ({ start, end }: Pick<AnyNode, 'start' | 'end'>) =>
      code.slice(start, node.start) + text + code.slice(node.end, end);
    // A constant means little without the expression around it.
    const shown = node.type === 'Literal' ? (around.at(-2) as AnyNode) : node;
    const name = `${scopeOf(around)}: ${changeText(code.slice(shown.start, shown.end), within(shown))}`;
    const count = (counts.get(name) ?? 0) + 1;
    counts.set(name, count);
    return {
      name: count === 1 ? name : `${name} #${count}`,
      line: lineAt(code, node.start),
      code: within({ start: 0, end: code.length }),
    };
  });
}

function changesOf(node: AnyNode, code: string): Change[] {
  const child = (name: string) => node[name] as AnyNode;
  const only = (part: AnyNode): Change => [node, `(${code.slice(part.start, part.end)})`];
  const withOtherOperator = (): Change[] => {
    const operator = node['operator'] as string;
    const other = OPERATORS[operator];
    const at = code.indexOf(operator, child('left').end);
    const text = `${code.slice(node.start, at)}${other}${code.slice(at + operator.length, node.end)}`;
    return other ? [[node, text]] : [];
  };
  switch (node.type) {
    case 'BinaryExpression':
      return withOtherOperator();
    case 'LogicalExpression':
      return [only(child('left')), only(child('right')), ...withOtherOperator()];
    case 'UnaryExpression':
      return [only(child('argument'))];
    case 'IfStatement':
    case 'ConditionalExpression':
      return ['true', 'false'].map((text) => [child('test'), text]);
    case 'Literal':
      return otherConstants(node['value']).map((text) => [node, text]);
    case 'ExpressionStatement':
      return [[node, ';']];
    case 'CallExpression':
    case 'NewExpression':
      return changesOfCall(node, code);
    default:
      return [];
  }
}

/** Removes the call, or its last argument if it has several. */
function changesOfCall(node: AnyNode, code: string): Change[] {
  const textOf = ({ start, end }: AnyNode) => code.slice(start, end);
  const callee = node['callee'] as AnyNode;
  const given = node['arguments'] as AnyNode[];
  const isMethod = callee.type === 'MemberExpression';
  const isRemovable = isMethod
    ? REMOVABLE_METHODS.has(textOf(callee['property'] as AnyNode))
    : REMOVABLE_FUNCTIONS.has(textOf(callee));
  const kept = isMethod ? (callee['object'] as AnyNode) : given[0];
  const changes: Change[] = isRemovable && kept ? [[node, `(${textOf(kept)})`]] : [];
  const previous = given.at(-2);
  if (previous) changes.push([node, `${code.slice(node.start, previous.end)})`]);
  return changes;
}

function otherConstants(value: unknown): string[] {
  if (typeof value === 'number') return [String(value + 1)];
  if (typeof value === 'boolean') return [String(!value)];
  if (typeof value === 'string') return [value === '' ? "'x'" : "''"];
  return value === null ? ['undefined'] : [];
}

/** Names the class and method, the function, or the top-level constant among `around`. */
function scopeOf(around: readonly AnyNode[]): string {
  const named = around.filter(({ type }) =>
    /^(?:Class|Function)Declaration|Definition$/.test(type),
  );
  const scopes = named.length > 0 ? named : around.filter(({ id }) => id);
  return scopes.map(({ id, key }) => ((id ?? key) as AnyNode)['name']).join('.');
}

/** Formats `before → after`. Long code is cut to the part around the first difference. */
function changeText(...codes: [before: string, after: string]): string {
  const texts = codes.map((code) =>
    code
      .replace(/\s+/g, ' ')
      .replace(/ (?=[),;])/g, '')
      .trim(),
  );
  const [before = '', after = ''] = texts;
  const differsAt = [...before].findIndex((character, at) => character !== after[at]);
  const from = differsAt > NAME_CHARACTERS_MAX - 8 ? differsAt - NAME_CHARACTERS_MAX / 2 : 0;
  const to = from + NAME_CHARACTERS_MAX;
  return texts
    .map((text) => `${from > 0 ? '…' : ''}${text.slice(from, to)}${text.length > to ? '…' : ''}`)
    .join(' → ');
}
