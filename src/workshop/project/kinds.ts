// The projects that a reader can download, one for each workshop.

export const PROJECTS = {
  storage: { folder: 'my-store', source: 'store' },
  raft: { folder: 'my-raft', source: 'raft' },
} as const;

export type ProjectKind = keyof typeof PROJECTS;
