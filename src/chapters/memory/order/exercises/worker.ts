// The worker that runs the reader's code for the reverse scan exercise.

import { serve } from '../../../../tools/runner/serve.ts';
import { harness } from './harness.ts';

serve(harness);
