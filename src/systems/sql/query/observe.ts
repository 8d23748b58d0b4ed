// Runs a statement with the engine's query observer.

import { SqlConnection } from '../../../../engine/sql/drivers/store.ts';
import type { PlanNode } from '../../../../engine/sql/plan/explain/plan-node.ts';
import type { JoinMethod, Probe } from '../../../../engine/sql/query/observer.ts';
import { Committer, type Store } from '../../../kit/engine.ts';

type Options = NonNullable<ConstructorParameters<typeof SqlConnection>[2]>;

interface Observation extends Pick<Options, 'onRequest'> {
  readonly joinMethod?: JoinMethod | undefined;
  /** Returns the reports that are wanted from an operator. */
  attach(node: PlanNode): Partial<Probe>;
}

const ignore = (): void => {};
const SILENT: Probe = {
  emit: ignore,
  test: ignore,
  stop: ignore,
  holdRows: ignore,
  holdBuckets: ignore,
  holdGroups: ignore,
};

export function observe(
  store: Store,
  text: string,
  { joinMethod, attach, onRequest }: Observation,
): ReturnType<SqlConnection['run']> {
  const options = { measuresQueries: true, onRequest };
  const connection = new SqlConnection(store, new Committer(store), options);
  connection.context.observer = { joinMethod, attach: (node) => ({ ...SILENT, ...attach(node) }) };
  return connection.run(text);
}
