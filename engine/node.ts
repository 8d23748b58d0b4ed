// `ferrisdb/engine` in Node. In a clone, a program imports this file instead of `ferrisdb`:
//
//     import { nodeFiles, open } from './engine/node.ts';
//     const db = await open({ files: nodeFiles('data') });

export { restoreArchive, writeArchive } from './api/archive.ts';
export { type ConnectOptions, connect } from './api/cluster/connect.ts';
export { type ServeOptions, type Server, serve } from './drivers/tcp/serve.ts';
export { nodeFiles } from './env/node/files-node.ts';
export * from './index.ts';
