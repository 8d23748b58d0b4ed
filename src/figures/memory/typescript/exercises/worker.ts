import { serve } from '../../../../runner/serve.ts';
import { harness } from './harness.ts';

serve(harness);
