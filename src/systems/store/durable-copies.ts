// The files that a power cut would leave at each position of a run, from which a figure forecasts a
// recovery. The run is repeated on a separate disk, so none of this enters the figure's trace.

import type { FaultyFiles } from '../../kit/engine.ts';
import { type History, run } from '../../kit/play/history.ts';
import type { AnyAction, AnyEvent, Scenario } from '../../kit/play/scenario.ts';

/** Pass it to `new FaultyFiles`. It is undefined until the world has been created. */
export type DiskCopy = ReturnType<FaultyFiles['durableCopy']> | undefined;

/** Returns the durable files by cursor position. */
export function durableCopies<W, A extends AnyAction, S, E extends AnyEvent>(
  scenario: Scenario<W, A, S, E>,
  history: History<A>,
  diskOf: (world: W) => FaultyFiles,
): DiskCopy[] {
  const copies: DiskCopy[] = [undefined];
  let world: W | undefined;
  const create: typeof scenario.create = (context) => {
    const trace: typeof context.trace = (event) => {
      copies.push(world && diskOf(world).durableCopy());
      context.trace(event);
    };
    return (world = scenario.create({ ...context, trace }));
  };
  run({ ...scenario, create }, history);
  return copies;
}
