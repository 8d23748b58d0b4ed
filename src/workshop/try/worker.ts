// The worker of the "Try your store" panel. It sends one response for each command.

import { keepDeepStacks, loadInBrowser } from '../../kit/runner/program.ts';
import { programText } from '../../kit/runner/program-text.ts';
import type { Command, WorkerMessage } from './protocol.ts';
import { Session } from './session.ts';

const post = (message: WorkerMessage) =>
  (self as unknown as { postMessage(message: WorkerMessage): void }).postMessage(message);

const session = new Session(async (code, functionName) => {
  const written = programText(code, functionName);
  return 'message' in written ? written : loadInBrowser(written.text, functionName);
});

keepDeepStacks();
self.onmessage = async ({ data }: MessageEvent<Command>) => post(await session.run(data));
post('ready');
