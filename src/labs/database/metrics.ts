// The metrics of the database as a table.

import type { DatabaseMetrics } from '../../../engine/index.ts';

export type Part = keyof DatabaseMetrics;

export const PARTS: { readonly [P in Part]: string } = {
  storage: 'Storage servers',
  coordinator: 'Coordinators',
  controller: 'The controller',
  client: 'Clients',
};

interface MetricTable {
  readonly nodes: readonly number[];
  readonly rows: readonly { readonly name: string; readonly values: readonly string[] }[];
}

/** `readsAnswered` is `reads answered`; who plays several parts is in the table of each. */
export function metricRows(metrics: DatabaseMetrics | undefined, part: Part): MetricTable {
  const told = Object.entries(metrics?.[part] ?? {}) as [string, object][];
  const names = Object.keys(told[0]?.[1] ?? {});
  return {
    nodes: told.map(([node]) => Number(node)),
    rows: names.map((name) => ({
      name: name.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`),
      values: told.map(([, values]) => valueText((values as Record<string, unknown>)[name])),
    })),
  };
}

function valueText(value: unknown): string {
  return typeof value === 'number' ? value.toLocaleString('en') : `${value}`;
}
