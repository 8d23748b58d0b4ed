// Provides the Node globals that tape needs in a browser. Import this file before tape.

import { later } from '../../../engine/api/scheduling.ts';

interface NodeProcess {
  env?: Record<string, string>;
  cwd?: () => string;
  nextTick?: (task: (...values: unknown[]) => void, ...values: unknown[]) => void;
}

const scope = globalThis as unknown as { process?: NodeProcess; __dirname?: string };
scope.__dirname ??= '/';
scope.process ??= {};
scope.process.env ??= {};
scope.process.cwd ??= () => '/';
scope.process.nextTick ??= (task, ...values) => later(() => task(...values));
