// The last stop of the tour: two transactions compete for the reader's key. Ann moves it to the other
// storage server, while Bob updates it under its old name.

import type { Write } from '../../kit/page/carried-write.ts';
import { Player } from '../../kit/play/player.svelte.ts';
import type { StepDrafts } from '../../kit/play/steps.ts';
import { sentence } from '../../kit/text/sentence.ts';
import { SPLIT_KEY } from '../../labs/transactions/cluster.ts';
import { operationsOf } from '../../labs/transactions/operations.ts';
import { transactionLab } from '../../labs/transactions/scenario.ts';
import type { LabPassage } from '../../labs/transactions/story.ts';
import { updated } from '../../labs/transactions/suggestion.ts';
import TransactionMap from '../../labs/transactions/TransactionMap.svelte';
import { START } from '../../labs/transactions/world.ts';
import { word } from '../../systems/store/lsm/words.ts';
import type { Scene } from './scene.ts';

const ann = operationsOf('Ann');
const bob = operationsOf('Bob');

export function competeForWrite({ key, value }: Write): Scene {
  const renamed = `${key < SPLIT_KEY ? 'saved' : 'kept'}/${key}`;
  const script = [
    { ...START, key, value },
    ...[ann.get(key), bob.get(key)],
    ...[ann.delete(key), ann.put(renamed, value), bob.put(key, updated(value, 'Bob'))],
  ];
  const prompt = sentence`Ann’s transaction renames ${word(key)}, while Bob’s updates it. A shaded band marks each read, and the writes wait in the clients until they commit.`;

  function narrate(passage: LabPassage): StepDrafts {
    const version = passage.find('lab.append')?.event.version;
    if (passage.action.do !== 'commit') return [{ caption: prompt }];
    if (passage.action.client === 'Bob') {
      const caption = sentence`Bob’s update would bring ${word(key)} back. But the key has changed since he read it, inside his band, so the coordinators abort his transaction, and he must retry.`;
      return [
        {
          name: 'Validate',
          caption,
          phrase: 'Bob’s commit enters the log',
          focus: `entry-${version}`,
        },
      ];
    }
    return [
      {
        name: 'Validate',
        caption:
          'Three Raft servers, the coordinators, put both of Ann’s writes into one log entry. Nothing that she read has changed, so it commits.',
        at: passage.find('lab.decide'),
        focus: `entry-${version}`,
      },
      {
        name: 'Apply',
        caption: `The storage servers, S1 and S2, apply the delete and the put at version ${version}, the entry’s place in the log. A transaction’s writes survive together or not at all.`,
        phrase: 'Each server applies its part',
        focus: `version-${version}`,
      },
    ];
  }

  const scenario = { ...transactionLab, id: 'tour', script, prompt, narrate };
  return {
    player: new Player({ ...scenario, setupCount: script.length }),
    presses: [
      { label: 'Commit Ann’s', actionsOf: () => [ann.commit] },
      { label: 'Commit Bob’s', actionsOf: () => [bob.commit] },
    ],
    Drawing: TransactionMap,
  };
}
