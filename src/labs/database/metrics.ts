// Converts the database's metrics to table rows.

import type { DatabaseMetrics } from '../../kit/engine.ts';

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

/**
 * Builds the table for one role, turning `readsAnswered` into `reads answered`. A node with several
 * roles appears in each role's table.
 */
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
