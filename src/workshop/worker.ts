// Judges one step, whose number is the worker's name. What the steps before it asked for counts too.

import { serve } from '../runner/serve.ts';
import { harnessOf } from './checks/harness.ts';

serve(harnessOf(Number(self.name)));
