import { serve } from '../../../../runner/serve.ts';
import { harness } from './delete-harness.ts';

serve(harness);
