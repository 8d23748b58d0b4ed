// node main.js put ada 5      runs your store on real files, in the data directory
// node main.js get ada

import { nodeFiles, supportTypeScript } from './judge.js';

supportTypeScript();
const { open } = await import('./store.ts');

const [name = '', ...given] = process.argv.slice(2);
const disk = await nodeFiles('data').mount();
const store = open(disk.files);
if (typeof store[name] === 'function') {
  const returned = store[name](...given);
  if (name === 'get' || returned !== undefined) console.log(returned);
} else {
  console.log('Specify a method and its arguments, for example: node main.js put ada 5');
}
await disk.close();
