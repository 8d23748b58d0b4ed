// Translates between the node IDs in an action and the names that a figure draws.

import { mapFields } from '../../kit/engine.ts';
import { isClient } from '../../kit/text/nodes.ts';

type NodeName = (node: number) => string;

/** The fields that hold nothing but node IDs. `from` and `to` can also hold account numbers. */
const PRINTED = ['node', 'peer', 'client', 'groups', 'between'];
const ACCEPTED = [...PRINTED, 'from', 'to'];
/** Stops before the clients g and h, because the console reads those letters as servers. */
const NODES = Array.from({ length: 113 }, (_, index) => index + 1);

/** Replaces node IDs with names, for printing. */
export function withNames<A>(action: A, nodeName: NodeName): A {
  return mapFields(action, PRINTED, (value, field) => {
    const node = NODES.find((id) => id === value);
    // A figure without a cluster numbers its clients from 0.
    return node && (field !== 'client' || isClient(node)) ? nodeName(node) : value;
  }) as A;
}

/** Replaces names with node IDs in an unvalidated action. */
export function withIds(given: unknown, nodeName: NodeName): unknown {
  return mapFields(given, ACCEPTED, (value) => NODES.find((id) => nodeName(id) === value) ?? value);
}
