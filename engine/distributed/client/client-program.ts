// The client as a program (env/program.ts) that a driver can run.
//
//     command ──> ClientRequestHandler ──> DatabaseClient <──> messages to and from servers
//     respond <────────────┘
//
// `joinCluster` runs this program on the real clock. The simulator wraps it in a program that takes
// JSON commands and emits each response as an event (sim/workload/client-program.ts).

import type {
  NodeEffects,
  NodeEnvironment,
  NodeId,
  NodeInput,
  RunningProgram,
} from '../../env/program.ts';
import type { Message } from '../../raft/message.ts';
import { Outbox } from '../../wire/outbox.ts';
import { DATABASE_CODEC, isDatabaseMessage } from '../codec.ts';
import type { DatabaseMessage } from '../messages.ts';
import type { Done } from './context.ts';
import { DatabaseClient, type DatabaseClientOptions } from './database-client.ts';
import { ClientRequestHandler } from './request-handler.ts';
import type { ClientRequest } from './requests.ts';

/** The payload of a `command` input. */
export type ClientCommand =
  /** Starts a request. `respond` runs during a step, so it must not step the program itself. */
  | { readonly id: number; readonly request: ClientRequest; readonly respond: Done<unknown> }
  /** Cancels the watch with this ID. */
  | { readonly cancel: number };

export class ClientProgram implements RunningProgram {
  readonly client: DatabaseClient;
  readonly #node: NodeId;
  readonly #outbox: Outbox<Message | DatabaseMessage>;
  readonly #handler: ClientRequestHandler;

  constructor(options: DatabaseClientOptions, { id, random }: NodeEnvironment) {
    this.#node = id;
    this.#outbox = new Outbox(id, DATABASE_CODEC);
    this.client = new DatabaseClient(options, random.fork('client'), this.#outbox);
    this.#handler = new ClientRequestHandler(this.client, id);
  }

  step(nowTicks: number, input: NodeInput): NodeEffects {
    const { client } = this;
    client.nowTicks = nowTicks;
    if (input.type === 'command') this.#command(input.command as ClientCommand);
    else if (input.type === 'unreachable') client.unreachable(nowTicks, input.node);
    else if (input.type === 'progress') client.calls.progress(nowTicks, input.node);
    else if (input.type === 'message') {
      const message = DATABASE_CODEC.decode(input.bytes, input.from, this.#node);
      // Only applications accept offers. A proxy's own client must reach the leader.
      if (message?.type === 'use proxy') client.proxy.offer(message.node);
      else if (message !== undefined && isDatabaseMessage(message))
        client.receive(nowTicks, input.from, message);
    }
    client.work(nowTicks);
    return this.#outbox.take(client.calls.wakeAtTicks);
  }

  #command(command: ClientCommand): void {
    if ('cancel' in command) this.#handler.cancel(command.cancel);
    else this.#handler.handle(command.id, command.request, command.respond);
  }
}
