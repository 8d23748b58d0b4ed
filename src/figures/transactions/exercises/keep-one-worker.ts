import { serve } from '../../../runner/serve.ts';
import { harness } from './keep-one-harness.ts';

serve(harness);
