// The worker that runs the reader's code for the room-booking exercise.

import { serve } from '../../../runner/serve.ts';
import { harness } from './book-room-harness.ts';

serve(harness);
