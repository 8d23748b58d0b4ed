// The worker that runs the reader's code for the expiring cache exercise.

import { serve } from '../../../../tools/runner/serve.ts';
import { harness } from './expire-harness.ts';

serve(harness);
