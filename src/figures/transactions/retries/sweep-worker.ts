import { serveSweep } from '../../../sweep/serve.ts';
import { againstThinking } from './sweeps.ts';

serveSweep(againstThinking);
