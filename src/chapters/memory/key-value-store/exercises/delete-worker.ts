// The worker that runs the reader's code for the chain deletion exercise.

import { serve } from '../../../../tools/runner/serve.ts';
import { harness } from './delete-harness.ts';

serve(harness);
