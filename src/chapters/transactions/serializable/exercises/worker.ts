// The worker that runs the reader's code for the room-booking exercise.

import { serve } from '../../../../tools/runner/serve.ts';
import { harness } from './harness.ts';

serve(harness);
