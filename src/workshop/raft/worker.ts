// The Raft judge's worker. Its name is the step number.

import { serve } from '../../kit/runner/serve.ts';
import { raftHarnessOf } from './checks.ts';

serve(raftHarnessOf(Number(self.name)));
