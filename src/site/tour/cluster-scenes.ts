// The stops of the tour that show a Raft cluster. Two of its five servers are cut off during the
// write, so the reader sees that a majority suffices, and why the next leader still has the write.

import { FIRST_CLIENT } from '../../kit/engine.ts';
import type { Write } from '../../kit/page/carried-write.ts';
import { Player } from '../../kit/play/player.svelte.ts';
import type { StepDrafts } from '../../kit/play/steps.ts';
import type { CaptionSource } from '../../kit/text/caption.ts';
import { sentence } from '../../kit/text/sentence.ts';
import type { RaftAction } from '../../systems/raft/actions.ts';
import LogMap from '../../systems/raft/draw/logs/LogMap.svelte';
import { motionUntil } from '../../systems/raft/ending.ts';
import { entryParts } from '../../systems/raft/entries.ts';
import { CHOSEN_CANDIDATES, request, SETTLING, WITHOUT_D_AND_E } from '../../systems/raft/moves.ts';
import type { RaftPassage } from '../../systems/raft/narrate.ts';
import { raftScenario } from '../../systems/raft/scenario.ts';
import { partsOf } from '../../systems/raft/situation.ts';
import type { RaftWorld } from '../../systems/raft/world.ts';
import { type Press, type Scene, writeText } from './scene.ts';

const [A, B, C, D, E] = [1, 2, 3, 4, 5] as const;
/** The write follows the first leader's no-op. */
const INDEX = 2;
/** The time in which a message crosses the drawing. */
const FLIGHT_MS = 1800;

interface Move extends Omit<Press, 'actionsOf'> {
  readonly action: RaftAction;
  steps(passage: RaftPassage): StepDrafts;
}

function failOver(world: RaftWorld): void {
  world.act({ do: 'crash', node: A });
  world.act({ do: 'heal' });
  world.timeOut(E);
}

function clusterScene(
  script: readonly RaftAction[],
  prompt: CaptionSource,
  moves: readonly Move[],
): Scene {
  const scenario = raftScenario({
    id: 'tour',
    raft: CHOSEN_CANDIDATES,
    stages: { 'Crash the leader': failOver },
    script,
    setupCount: script.length,
    prompt,
    narrate: (passage) =>
      moves.find(({ action }) => action === passage.action)?.steps(passage) ?? [
        { caption: prompt, motionMs: 0 },
      ],
  });
  const presses = moves.map((move) => ({ ...move, actionsOf: () => [move.action] }));
  return { player: new Player(scenario), presses, Drawing: LogMap };
}

export function replicateWrite(write: Write): Scene {
  const prompt =
    'To survive the loss of a server, five servers each keep a log. One of them, the leader, copies its entries to the others. Here, a network fault has cut off D and E.';
  const steps = (passage: RaftPassage): StepDrafts => [
    {
      name: 'Send',
      caption: sentence`The client sends ${writeText(write)} to the leader, A, which appends it to its log, after the empty entry (no-op) that every new leader writes.`,
      phrase: 'The client sends it to the leader',
      at: passage.find('raft.append'),
      motionMs: FLIGHT_MS,
      focus: entryParts([A], INDEX),
    },
    {
      name: 'Replicate',
      caption: 'A sends the entry to the others. B and C sync it to their disks, and confirm it.',
      phrase: 'B and C store copies, and confirm',
      at: passage.find('raft.commit')?.index,
      motionMs: 2 * FLIGHT_MS,
      focus: entryParts([B, C], INDEX),
    },
    {
      name: 'Commit',
      caption: sentence`Three of five servers are a majority, so the write is ${{ concept: 'committed' }}, and A acknowledges it without waiting for D and E. If any two servers are lost, a copy remains.`,
      phrase: 'With three copies, the leader responds',
      ...motionUntil(
        passage.slice(passage.find('raft.commit')!.index),
        passage.find('client.return')!,
      ),
      focus: [...entryParts([A, B, C], INDEX), ...partsOf([FIRST_CLIENT])],
    },
  ];
  const action = request(A, write.key, write.value);
  return clusterScene(WITHOUT_D_AND_E, prompt, [{ label: 'Send it to the leader', action, steps }]);
}

export function outliveLeader(write: Write): Scene {
  const prompt = sentence`If the leader fails, the others elect a new one, whose log then overrules theirs. D and E don’t have ${writeText(write)}. What if one of them wins?`;
  return clusterScene([...WITHOUT_D_AND_E, request(A, write.key, write.value)], prompt, [
    {
      label: 'Crash the leader',
      kind: 'fault',
      action: { do: 'stage', stage: 'Crash the leader' },
      steps: (passage) => [
        {
          name: 'Crash',
          caption:
            'A crashes, and the network heals. Suppose that E’s timer is the first to expire.',
          at: passage.find('net.links'),
          motionMs: 0,
          focus: partsOf([A, E]),
        },
        {
          name: 'Request',
          caption:
            'E starts a new round of voting, called a term, and asks the others for their votes.',
          phrase: 'E asks the others for their votes',
          at: passage.end,
          motionMs: 2 * FLIGHT_MS,
          focus: partsOf([E]),
        },
        {
          name: 'Vote',
          caption:
            'B and C refuse, because E’s log is behind theirs. E needs three votes, and any three servers include one that has your write, so E can’t win.',
          focus: entryParts([B, C], INDEX),
        },
      ],
    },
    {
      label: 'Let B ask for votes',
      action: { do: 'timeout', node: B, ...SETTLING },
      steps: (passage) => [
        {
          name: 'Vote',
          caption: 'No log is ahead of B’s, so the others vote for B.',
          phrase: 'B, which has the write, requests votes',
          at: passage.find('raft.append'),
          motionMs: 2 * FLIGHT_MS,
          focus: partsOf([B]),
        },
        {
          name: 'Catch up',
          caption:
            'The new leader starts its term with an empty entry, a no-op, and sends D and E what they missed.',
          phrase: 'The new leader replicates its log',
          at: passage.end,
          motionMs: 2 * FLIGHT_MS,
          focus: entryParts([D, E], INDEX),
        },
        {
          name: 'Result',
          caption: sentence`${writeText(write)} has outlived its leader, and is on every server. These rules for logs and votes are the Raft algorithm.`,
          focus: entryParts([B, C, D, E], INDEX),
        },
      ],
    },
  ]);
}
