// The entry point of the workbench's worker.

import { opfsFiles } from '../../kit/engine.ts';
import { progressPoster, serveCalls } from '../../kit/page/worker-calls.ts';
import { Host } from './host.ts';

serveCalls(new Host(opfsFiles, progressPoster()).calls);
