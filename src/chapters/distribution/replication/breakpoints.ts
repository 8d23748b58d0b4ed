// The code that the steps of the opening figure are about.

import { type Breakpoints, labeled, plain } from '../../../kit/play/breakpoint.ts';
import raft, { HELD } from '../../../systems/raft/common-breakpoints.ts';

export default {
  edit: {
    ...raft['raft.commit'],
    values: [
      ...raft['raft.commit'].values.slice(0, 1),
      plain('index', "index + ', of term ' + core.log.termAt(index)"),
      'core.term',
    ],
  },
  minority: {
    ...raft['raft.commit'],
    line: 'index <= core.commitIndex',
    note: 'A majority has only entries that are already committed, so the write’s entry must wait.',
    values: [
      ...raft['raft.commit'].values.slice(0, 2),
      labeled('the write’s entry', 'core.log.lastIndex'),
    ],
  },
  confirm: {
    ...HELD,
    note: 'A follower first has the entry only in memory, so it holds its response until the sync ends.',
    values: [
      plain('message', "'confirmation of entry ' + message.index"),
      labeled('last entry on disk', 'this.persistence.persistedIndex'),
    ],
  },
} satisfies Breakpoints;
