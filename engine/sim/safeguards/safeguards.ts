// Switches that turn off one of the database's safeguards in a simulation, to show what it prevents.
//
//     const safeguards = new SafeguardSwitch();
//     const world = databaseWorld({ seed: 1, wrap: safeguards.wrap });
//     safeguards.off = 'sync';
//
// The servers and clients are unmodified, and have no such options. Each switch is a decorator at
// one of a program's two seams, its messages (messages.ts) or its files (files.ts), so no switch
// exists outside the simulator. See docs/decisions/0049-challenges.md.

import type { CoordinatorView } from '../../distributed/coordinator/coordinator.ts';
import type { NodeId, Program, RunningProgram } from '../../env/program.ts';
import { FIRST_CLIENT } from '../cluster-world.ts';
import { FIRST_STORAGE } from '../database/database-world.ts';
import { switchedFiles } from './files.ts';
import {
  type Step,
  withoutConflictDetection,
  withoutDeduplication,
  withoutLeadershipCheck,
  withoutMajority,
} from './messages.ts';

export type Safeguard =
  'conflict detection' | 'sync' | 'majority' | 'deduplication' | 'leadership check' | 'checksums';

type Steps = Partial<Record<Safeguard, Step>>;

export class SafeguardSwitch {
  /** The safeguard that is off on every node. While it is undefined, the decorators do nothing. */
  off: Safeguard | undefined;

  /** The value for `DatabaseSetup.wrap`. */
  readonly wrap =
    (program: Program, node: NodeId): Program =>
    (environment): RunningProgram & { readonly inner: RunningProgram } => {
      const files = switchedFiles(environment.files, {
        syncs: () => this.off !== 'sync',
        verifies: () => this.off !== 'checksums',
      });
      const inner = program({ ...environment, files });
      const steps = stepsOf(inner, node);
      return {
        inner,
        step: (nowTicks, input) => {
          const step = this.off && steps[this.off];
          return step ? step(nowTicks, input) : inner.step(nowTicks, input);
        },
      };
    };
}

/** Returns the steps that replace the program's own, for the safeguards that its role implements. */
function stepsOf(program: RunningProgram, node: NodeId): Steps {
  if (node >= FIRST_CLIENT)
    return {
      'conflict detection': withoutConflictDetection(program, node),
      deduplication: withoutDeduplication(program, node),
    };
  if (node >= FIRST_STORAGE) return {};
  return {
    majority: withoutMajority(program as CoordinatorView, node),
    'leadership check': withoutLeadershipCheck(program as CoordinatorView, node),
  };
}
