// MessageChannels between threads.

/** Connects every pair of nodes. Returns each node's ports to the others. */
export function connect(ids: readonly number[]): Map<number, Map<number, MessagePort>> {
  const ports = new Map(ids.map((id) => [id, new Map<number, MessagePort>()]));
  for (const a of ids)
    for (const b of ids) {
      if (a >= b) continue;
      const { port1, port2 } = new MessageChannel();
      ports.get(a)?.set(b, port1);
      ports.get(b)?.set(a, port2);
    }
  return ports;
}
