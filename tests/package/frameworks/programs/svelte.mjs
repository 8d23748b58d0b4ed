// A database and its arguments in Svelte's `$state`.

import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { isProxy } from 'node:util/types';
import { tuple } from 'ferrisdb';
import { compileModule } from 'svelte/compiler';
import { db } from './page.mjs';

const source = `
  export const state = $state({});
  export class Todo { title = $state('Buy milk'); }`;
writeFileSync('state.js', compileModule(source, { generate: 'client' }).js.code);
const { state, Todo } = await import('./state.js');

Object.assign(state, { db, key: ['price', new tuple.Double(4)], value: { tags: ['a'] } });
await state.db.put(state.key, state.value);
state.range = { prefix: ['price'] };
state.entries = await state.db.scan(state.range).all();
const [[key, value]] = state.entries;
assert.ok(isProxy(key));
assert.equal(JSON.stringify([key, value]), '[["price",4],{"tags":["a"]}]');
await state.db.delete(key);
assert.equal(await db.has(state.key), false);
await assert.rejects(db.put([1], new Todo()), /lose the contents/);
await db.close();
