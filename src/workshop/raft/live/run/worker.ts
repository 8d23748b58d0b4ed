// The worker in which the reader's Raft runs live. The page can terminate it at any time.

import { serveCalls } from '../../../../kit/page/worker-calls.ts';
import { thrownText } from '../../../../tools/runner/harness.ts';
import { loadProgram } from '../../../../tools/runner/program.ts';
import { Session } from './session.ts';

const session = new Session((text) =>
  loadProgram(URL.createObjectURL(new Blob([text], { type: 'text/javascript' })), 'start'),
);
serveCalls<Pick<Session, 'respond'>>(session, thrownText);
