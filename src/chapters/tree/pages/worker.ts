// Runs the histories that are not recorded.

import { serveSqlite } from '../../../systems/sql/sqlite/serve.ts';
import { execute } from './session.ts';

serveSqlite(execute);
