// The judge's worker. Its name is the step number, and it also runs the earlier steps' cases.

import { serve } from '../tools/runner/serve.ts';
import { harnessOf } from './checks/harness.ts';

serve(harnessOf(Number(self.name)));
