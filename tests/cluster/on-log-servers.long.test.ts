// The other tests of this directory, on the commit path `log-servers`. Select a file with `-t NAME`.

import { inSlice } from '../../scripts/slices.ts';
import { describeOnLogServers } from '../commit-path.ts';

const files = import.meta.glob(['./*.test.ts', '!./*log-servers*'], { query: '?log-servers' });

describeOnLogServers(Object.fromEntries(inSlice(Object.entries(files))));
