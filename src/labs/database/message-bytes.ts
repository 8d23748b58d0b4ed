// The bytes of a message. Events don't carry them, so the run is made again up to where it is sent.

import type { DatabaseAction } from '../../figures/shared/database/actions.ts';
import type { DatabaseMachine } from '../../figures/shared/database/machine.ts';
import type { DatabaseScenario } from '../../figures/shared/database/scenario.ts';
import type { History } from '../../player/history.ts';

class Sent extends Error {}

/** Undefined: it was lost as it was sent. */
export function bytesOfMessage(
  scenario: DatabaseScenario,
  { seed, actions }: History<DatabaseAction>,
  message: number,
): Uint8Array | undefined {
  let machine: DatabaseMachine | undefined;
  let bytes: Uint8Array | undefined;
  const trace: Parameters<DatabaseScenario['create']>[0]['trace'] = (event) => {
    if (event.type !== 'net.send' || event.message !== message) return;
    const flight = machine?.world.inFlight().find((one) => one.message === message);
    bytes = flight?.bytes.slice();
    throw new Sent();
  };
  try {
    machine = scenario.create({ seed, trace, stamp() {} });
    for (const action of actions) scenario.apply(machine, action);
  } catch (error) {
    if (!(error instanceof Sent)) throw error;
  }
  return bytes;
}
