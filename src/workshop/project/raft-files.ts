// The files that only the Raft workshop's project contains.

import judge from 'virtual:raft-workshop-judge';
import api from '../raft/solutions/api.ts?raw';
import readme from './files/raft/README.md?raw';

export const files = { 'judge.js': judge, 'api.ts': api, 'README.md': readme };
