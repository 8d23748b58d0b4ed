#!/usr/bin/env node
// The `ferrisdb` executable. In a clone, run: node cli/main.ts DIR COMMAND

import { enableCompileCache } from 'node:module';

// The cache applies only to the modules that are loaded after this call.
enableCompileCache();
await (await import('./start.ts')).start();
