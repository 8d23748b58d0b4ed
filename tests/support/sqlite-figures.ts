// Lets the figures that run SQLite perform any history in Node. Otherwise, they have only their
// recordings, because Node has no worker for them.

import { results as recovery } from '../../src/chapters/tree/page-recovery/scenario.ts';
import { execute as executeRecovery } from '../../src/chapters/tree/page-recovery/session.ts';
import { results as pages } from '../../src/chapters/tree/pages/scenario.ts';
import { execute as executePages } from '../../src/chapters/tree/pages/session.ts';
import { Machine } from '../../src/systems/sql/sqlite/machine.ts';

export const machine = await Machine.start();

/**
 * Connects the figures to SQLite, and returns a function that disconnects them. Test files share
 * loaded modules, so call it as `beforeAll(connectSqlite)`, which disconnects after the file.
 */
export function connectSqlite(): () => void {
  pages.execute = (actions) => executePages(machine, actions);
  recovery.execute = (actions) => executeRecovery(machine, actions);
  return () => {
    pages.execute = undefined;
    recovery.execute = undefined;
  };
}
