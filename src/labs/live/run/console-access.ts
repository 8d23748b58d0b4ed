// The browser console's access to a live run. It is loaded on first use.

import type { LiveAccess } from '../../../kit/play/live-access.ts';
import { databaseLabel } from '../../../systems/database/actions.ts';
import { liveLink, parseAction } from './live-link.ts';
import type { LiveRun } from './live-run.ts';

/** The page that opens the links, including those of the home page's cluster. */
const LAB = `${import.meta.env.BASE_URL.replace(/\/*$/, '/')}lab/database/`;

/** @param current returns the run, which a rewind replaces */
export function accessTo(current: () => LiveRun): LiveAccess {
  return {
    get simulator() {
      return current().world.simulator;
    },
    parse(given) {
      const action = parseAction(given, current().setup);
      return action?.do === 'run' ? undefined : action; // only the player advances time
    },
    label: databaseLabel,
    link: (atTicks) => location.origin + LAB + liveLink({ history: current().history, atTicks }),
  };
}
