import { FIRST_CLIENT } from '../../../../src/kit/engine.ts';
import { ms } from '../../../../src/kit/text/time.ts';
import type { DatabaseAction } from '../../../../src/systems/database/actions.ts';

/**
 * Returns the actions that elect a leader, create the first map, and open accounts with 100 each.
 */
export function opened(accounts: number): readonly DatabaseAction[] {
  const command = { run: 'open', accounts, amount: 100 } as const;
  return [
    { do: 'run', ticks: ms(500) },
    { do: 'command', node: FIRST_CLIENT, command, forTicks: ms(100) },
  ];
}
