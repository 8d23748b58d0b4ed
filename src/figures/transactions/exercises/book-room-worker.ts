import { serve } from '../../../runner/serve.ts';
import { harness } from './book-room-harness.ts';

serve(harness);
