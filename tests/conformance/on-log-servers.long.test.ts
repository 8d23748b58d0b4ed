// The conformance suite for transactions, with the cluster on the commit path `log-servers`.

import { describeOnLogServers } from '../commit-path.ts';

describeOnLogServers(import.meta.glob('./transactions.test.ts', { query: '?log-servers' }));
