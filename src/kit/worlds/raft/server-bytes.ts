// Helpers for the hex view of a server's files, which shows the newest Raft log by default.

import type { EngineEvent, Recorded, WorldEvent } from '../../engine.ts';
import type { ClusterState } from '../projections/cluster.ts';
import type { FileState } from '../projections/files.ts';

export interface BytesProps {
  readonly state: ClusterState;
  readonly entry: Recorded<WorldEvent> | undefined;
  /** The server whose files are shown. */
  readonly server: number;
  readonly onserver: (server: number) => void;
}

/** Lists the files that exist, or existed until a power failure, with the newest Raft log last. */
export function filesOn({ disks }: ClusterState, server: number): readonly FileState[] {
  const files = (disks[server]?.files ?? []).filter(({ named }) => named !== 'deleted');
  return files.toSorted((a, b) => rank(a) - rank(b) || (a.name < b.name ? -1 : 1));
}

const rank = ({ name, named }: FileState) =>
  (name.endsWith('.rft') ? 2 : 0) + (named === 'lost' ? 0 : 1);

/** Returns the bytes of this file that the server's current event affects. */
export function bytesNow(
  entry: Recorded<WorldEvent> | undefined,
  server: number,
  file: string,
): { readonly offset: number; readonly size: number } | undefined {
  if (entry?.node !== server) return undefined;
  const event = entry.event as EngineEvent;
  if (event.type !== 'file.append' || event.file !== file) return undefined;
  return { offset: event.offset, size: event.bytes.length };
}
