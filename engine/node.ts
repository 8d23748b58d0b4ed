// The public API for Node: the portable API plus directory storage and TCP clusters.
//
//     import { nodeFiles, open } from './engine/node.ts';
//     const db = await open({ files: nodeFiles('data') });

export { type ConnectOptions, connect } from './api/cluster/connect.ts';
export { type ServeOptions, type Server, serve } from './drivers/tcp/serve.ts';
export { nodeFiles } from './env/node/files-node.ts';
export * from './index.ts';
