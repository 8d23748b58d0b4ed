// The manual's Vue component, and a database with its arguments in Vue's reactive state.

import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { Subspace, tuple } from 'ferrisdb';
import { db, main, putTodo, shown, subscriptions } from './page.mjs';

const { createSSRApp, h, reactive, ref } = await import('vue');
const { compileScript, parse } = await import('vue/compiler-sfc');
const { renderToString } = await import('vue/server-renderer');

const { descriptor } = parse(readFileSync('TodoList.vue', 'utf8'));
writeFileSync('list.js', compileScript(descriptor, { id: 'list', inlineTemplate: true }).content);
const { default: TodoList } = await import('./list.js');

const props = reactive({ db, tag: 'home' });
const createApp = () => createSSRApp(() => h(TodoList, { ...props }));
await putTodo('home', 'a');
await putTodo('work', 'w');
main.innerHTML = await renderToString(createApp());
assert.equal(subscriptions.size, 0);
const app = createApp();
app.mount(main);
await shown('a');
await putTodo('home', 'b');
await shown('b');
props.tag = 'work';
await shown('w');
app.unmount();
assert.equal(subscriptions.size, 0);

const state = reactive({ key: ['price', new tuple.Double(4)], value: { tags: ['a'] } });
await ref(db).value.put(state.key, state.value);
state.space = new Subspace(['price']);
state.snapshot = await props.db.snapshot();
state.scan = state.snapshot.scan(state.space.range());
state.entries = await state.scan.all();
assert.deepEqual(state.entries, [[['price', 4], { tags: ['a'] }]]);
await db.transact((tx) => ref(tx).value.delete(state.entries[0][0]));
assert.equal(await db.has(state.key), false);
await assert.rejects(db.put([1], reactive({ map: new Map() })), /lose the contents/);
await db.close();
