import { serve } from '../../../../runner/serve.ts';
import { harness } from './expire-harness.ts';

serve(harness);
