// The Raft judge's worker. Its name is the step number.

import { serve } from '../../tools/runner/serve.ts';
import { raftHarnessOf } from './checks.ts';
import { withCosts } from './costs/compare.ts';

const step = Number(self.name);
serve(withCosts(raftHarnessOf(step), step));
