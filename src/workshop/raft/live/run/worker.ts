// The worker in which the reader's Raft runs live. The page can terminate it at any time.

import { thrownText } from '../../../../kit/runner/harness.ts';
import { loadProgram } from '../../../../kit/runner/program.ts';
import { type Command, type Response, Session } from './session.ts';

const session = new Session((text) =>
  loadProgram(URL.createObjectURL(new Blob([text], { type: 'text/javascript' })), 'start'),
);

const post = (response: Response) =>
  (self as unknown as { postMessage(response: Response): void }).postMessage(response);

self.onmessage = ({ data }: MessageEvent<Command>) =>
  session
    .respond(data)
    .then(post)
    .catch((thrown) => post({ kind: 'failed', message: thrownText(thrown) }));
