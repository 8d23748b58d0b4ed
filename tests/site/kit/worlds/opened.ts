import { FIRST_CLIENT } from '../../../../src/kit/engine.ts';
import type { DatabaseAction } from '../../../../src/kit/worlds/database/actions.ts';
import { ms } from '../../../../src/kit/worlds/time.ts';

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
