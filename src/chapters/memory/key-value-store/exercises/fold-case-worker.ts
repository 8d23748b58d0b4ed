// The worker that runs the reader's code for the case-insensitive keys exercise.

import { serve } from '../../../../tools/runner/serve.ts';
import { harness } from './fold-case-harness.ts';

serve(harness);
