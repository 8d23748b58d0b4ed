// The columns of views.

import type { SqlContext } from '../context.ts';
import { Execution, planSelect } from '../query/index.ts';
import type { View } from '../storage/schema.ts';
import type { ViewPlanner } from '../table-function.ts';

export function* viewColumns(view: View, context: SqlContext): ReturnType<ViewPlanner> {
  const { columns } = yield* planSelect(view.select, new Execution(context, []));
  return (view.columnNames ?? columns).map((name) => ({ name, declaredType: '' }));
}
