// Compiles TypeScript's parameter properties to JavaScript without adding a line.
//
//     class Store {                         class Store extends class {
//                                             constructor(files) { this.files = files; } } {
//       log = this.files.open('log');         log = this.files.open('log');
//       constructor(private files) {}         constructor(files) { super(files); }
//     }                                     }
//
// The properties are assigned by a generated superclass, because only `super(...)` runs after the
// arguments are known and before the field initializers, which may use the properties. If the class
// already has a superclass, the generated class goes between the two.

import { type AnyNode, childrenOf, type Edit, Fault, insertion } from './syntax-tree.ts';

const NO_THIS =
  'In a constructor with parameter properties, a default value cannot use `this` here. ' +
  'Use the parameter by its name, or assign the value in the body of the constructor.';

/** Returns the edits for a class declaration or expression. Most classes need none. */
export function parameterPropertyEdits(code: string, node: AnyNode): Edit[] {
  const body = node['body'] as AnyNode;
  const method = (body['body'] as readonly AnyNode[])
    .filter(({ kind }) => kind === 'constructor')
    .map(({ value }) => value as AnyNode)
    .find(({ type }) => type === 'FunctionExpression'); // skips overload signatures
  const parameters = (method?.['params'] ?? []) as readonly AnyNode[];
  const names = parameters.filter(({ type }) => type === 'TSParameterProperty').map(nameOf);
  if (method === undefined || names.length === 0) return [];

  const statements = method['body'] as AnyNode;
  const assignments = names.map((name) => `this.${name} = ${name};`).join(' ');
  const superClass = node['superClass'] as AnyNode | null;
  if (superClass) {
    const keyword = code.lastIndexOf('extends', superClass.start - 1);
    const generated = `constructor(${names}, ...ferrisRest) { super(...ferrisRest); ${assignments} }`;
    return [
      insertion(keyword, 'extends class '),
      insertion(body.start, `{ ${generated} } `),
      ...find(statements, 'Super')
        .map(({ end }) => ({ end, opening: /^\s*\(/.exec(code.slice(end))?.[0] }))
        .flatMap(({ end, opening }) =>
          opening ? insertion(end + opening.length, `${names}, `) : [],
        ),
    ];
  }
  const [self] = parameters.flatMap((one) => find(one, 'ThisExpression', /Function|ClassBody/));
  if (self) throw new Fault(self.start, NO_THIS);
  return [
    insertion(body.start, ` extends class { constructor(${names}) { ${assignments} } } `),
    insertion(statements.start + 1, `super(${names});`),
  ];
}

function nameOf({ parameter }: AnyNode): string {
  const { left, name } = parameter as { left?: { name: string }; name: string };
  return left?.name ?? name;
}

/** Returns the nodes of a type, without looking inside nodes whose type matches `boundary`. */
function find(node: AnyNode, type: string, boundary = /ClassBody/): AnyNode[] {
  if (node.type === type) return [node];
  if (boundary.test(node.type)) return [];
  return childrenOf(node).flatMap((child) => find(child, type, boundary));
}
