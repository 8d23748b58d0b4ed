// The selected node or message, shared by all views of a cluster figure.

export interface Selection {
  readonly kind: 'node' | 'message';
  /** A node ID or a message ID. */
  readonly id: number;
}
