import { serve } from '../../../../runner/serve.ts';
import { harness } from './fold-case-harness.ts';

serve(harness);
