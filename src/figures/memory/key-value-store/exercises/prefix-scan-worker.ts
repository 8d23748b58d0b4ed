import { serve } from '../../../../runner/serve.ts';
import { harness } from './prefix-scan-harness.ts';

serve(harness);
