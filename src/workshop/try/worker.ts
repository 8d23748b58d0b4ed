// The worker of the "Try your store" panel. It sends one response for each command.

import { serveCalls } from '../../kit/page/worker-calls.ts';
import { keepDeepStacks, loadInBrowser } from '../../tools/runner/program.ts';
import { programText } from '../../tools/runner/program-text.ts';
import { Session } from './session.ts';

const session = new Session(async (code, functionName) => {
  const written = programText(code, functionName);
  return 'message' in written ? written : loadInBrowser(written.text, functionName);
});

keepDeepStacks();
// An uncaught error comes from one of the reader's timers, and must not fail the current command.
addEventListener('error', (event) => event.preventDefault());
serveCalls<Pick<Session, 'run'>>(session);
