// Runs one node as a process: node process.ts ID DIRECTORY ADDRESS,ADDRESS,ADDRESS

import { createInterface } from 'node:readline';
import { addressOf } from '../../../../engine/drivers/tcp/address.ts';
import { Endpoint } from '../../../../engine/drivers/tcp/endpoint.ts';
import { drive } from '../../../../engine/index.ts';
import { nodeFiles } from '../../../../engine/node.ts';
import { scribe } from './scribe.ts';

const [, , name, directory = '', addresses = ''] = process.argv;
const id = Number(name);
const endpoint = new Endpoint({ cluster: addresses, nodes: [id] });
await endpoint.listen(addressOf(addresses.split(',')[id - 1] as string));
const volume = await nodeFiles(directory, { syncs: 'later' }).mount();
const driven = drive(scribe, {
  id,
  volume,
  network: endpoint.network(id),
  trace: (event) => event.type === 'database.answer' && console.log(JSON.stringify(event.answer)),
});
createInterface({ input: process.stdin }).on('line', (line) => driven.command(JSON.parse(line)));
await driven.ended;
process.exit();
