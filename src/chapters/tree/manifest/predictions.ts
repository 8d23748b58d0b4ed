// The prediction of the manifest page. Its answer comes from restarting both with and without the
// unsynced edit.

import { resultOfRun } from '../../../kit/exercise/history.ts';
import type { PredictionDeclaration } from '../../../kit/exercise/prediction.ts';
import { linkToRun } from '../../../kit/play/show-run.ts';
import { COMPACT, manifest, THREE_TABLES } from './scenario.ts';
import type { ManifestAction, ManifestEvent } from './world.ts';

const resultOf = (actions: readonly ManifestAction[]) =>
  resultOfRun(manifest, [...THREE_TABLES, ...actions]);

const compaction = resultOf([COMPACT]).entries.slice(resultOf([]).entries.length);

/** Returns a compaction that loses power just after its last event of a type. */
export function cutAt(type: ManifestEvent['type']): ManifestAction[] {
  const after = compaction.findLastIndex(({ event }) => event.type === type) + 1;
  return [COMPACT, { do: 'cut', after }];
}

// The compaction's last append is its edit.
const lost = resultOf([...cutAt('file.append'), { do: 'restart', survive: 'nothing' }]);
const kept = resultOf([...cutAt('file.append'), { do: 'restart', survive: 'everything' }]);

function answer(): string {
  if (lost.state.check?.wrong || kept.state.check?.wrong) return 'neither';
  return String(lost.state.version) === String(kept.state.version) ? 'inputs' : 'either';
}

export const editNotSynced: PredictionDeclaration = {
  id: 'manifest/edit-not-synced',
  question:
    'The power fails after the compaction’s edit is written, but before it is synced. Which tables does the store use when it reopens?',
  choices: [
    {
      id: 'inputs',
      text: 'Always the three inputs, because an unsynced edit is lost.',
      why: 'Unsynced data can survive, as the edit has in the figure, because the disk may have written it just before the power failed.',
    },
    {
      id: 'either',
      text: 'The inputs or the output, with the same keys either way.',
      why: 'If the whole edit reached the disk, as it does in the figure, its checksum matches and it takes effect. Otherwise the previous table list remains current. Both lists are usable, because the inputs still exist and the output was durable before the edit was appended.',
    },
    {
      id: 'neither',
      text: 'A mixture of inputs and output, so some keys are duplicated or missing.',
      why: 'An edit is a single record with a single checksum, so it applies either completely or not at all.',
    },
  ],
  answer: answer(),
  see: linkToRun(manifest.id, kept.history),
};
