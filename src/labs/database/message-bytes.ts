// Recovers the bytes of a message by replaying the run up to its send, because events do not
// contain them.

import type { History } from '../../kit/play/history.ts';
import type { DatabaseAction } from '../../kit/worlds/database/actions.ts';
import type { DatabaseMachine } from '../../kit/worlds/database/machine.ts';
import type { DatabaseScenario } from '../../kit/worlds/database/scenario.ts';

class Sent extends Error {}

/** Returns undefined if the message was dropped as it was sent. */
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
