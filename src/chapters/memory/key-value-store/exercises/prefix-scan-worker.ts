// The worker that runs the reader's code for the prefix scan exercise.

import { serve } from '../../../../tools/runner/serve.ts';
import { harness } from './prefix-scan-harness.ts';

serve(harness);
