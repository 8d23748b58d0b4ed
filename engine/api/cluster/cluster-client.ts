// The promise interface through which a database handle sends requests to its client.

import { type JsonRequest, toJsonRequest } from '../../distributed/client/json-requests.ts';
import type { ClientRequest, ResponseTo } from '../../distributed/client/requests.ts';
import type { NodeId } from '../../env/program.ts';

export interface ClusterClient {
  /** The voters, as far as the client knows without asking the leader. */
  readonly coordinators?: readonly NodeId[];
  /** Returns the nodes in the client's address book, some of which may have left the cluster. */
  readonly knownNodes?: (() => readonly NodeId[]) | undefined;
  /**
   * Performs a request. The client keeps the request's buffers, so the caller must not reuse them.
   * @param signal rejects the promise, and cancels the request if it is a watch
   */
  request<R extends ClientRequest>(request: R, signal?: AbortSignal): Promise<ResponseTo<R>>;
}

/** A function that performs requests in their JSON form. `new ClusterDatabase` accepts one. */
export type JsonTransport = (request: JsonRequest, signal?: AbortSignal) => Promise<unknown>;

export function jsonClient(transport: JsonTransport): ClusterClient {
  return {
    request: <R extends ClientRequest>(request: R, signal?: AbortSignal) =>
      transport(toJsonRequest(request), signal) as Promise<ResponseTo<R>>,
  };
}
