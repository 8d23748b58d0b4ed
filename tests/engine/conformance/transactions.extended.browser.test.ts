// Runs the transaction suite in a page. On OPFS the store is in a worker, so each read and each
// commit is a message.

import { describe } from 'vitest';
import { idbFiles, opfsFiles } from '../../../engine/index.ts';
import { startOn, transactions } from './transactions.ts';

let count = 0;
const fresh = () => `transactions ${Date.now()} ${count++}`;

describe('OPFS', () => transactions(startOn(() => opfsFiles(fresh()))));
describe('IndexedDB', () => transactions(startOn(() => idbFiles(fresh()))));
