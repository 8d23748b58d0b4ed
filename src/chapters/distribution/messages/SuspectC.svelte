<script lang="ts">
// Exercises: cause a false suspicion, by interfering with C or only with its heartbeats. The
// diagram draws C between its peers, so that no two heartbeats cross.
import type { Snippet } from 'svelte';
import FigureExercise from '../../../kit/exercise/FigureExercise.svelte';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { letterOf } from '../../../kit/text/nodes.ts';
import { ms } from '../../../kit/text/time.ts';
import LaneBars from '../../../systems/raft/draw/LaneBars.svelte';
import SpaceTime from '../../../systems/raft/draw/SpaceTime.svelte';
import type { Selection } from '../../../systems/raft/draw/selection.ts';
import { beforeActing } from '../../../systems/raft/draw/selection-buttons.ts';
import { FOR_TICKS } from './actions.ts';
import { disagree, SOLUTION, SOLUTION_DISAGREE, suspectsLiveServer } from './check.ts';
import type { MessagesState } from './projection.ts';
import { buttonsOfC, falseSuspicion, type messages, twoOpinions } from './scenario.ts';
import { C } from './world.ts';

/** The exercises, by the part of the system that the reader interferes with. */
const EXERCISES = {
  server: {
    id: 'messages/false-suspicion',
    title: 'Cause a false suspicion',
    question: 'Is every suspicion justified?',
    scenario: falseSuspicion,
    check: suspectsLiveServer,
    hints: [
      'A server is suspected when its heartbeats are missing for longer than the timeout.',
      'Late heartbeats are not enough if they keep arriving. What stops C from sending any?',
    ],
    solution: {
      actions: SOLUTION,
      message: 'C is paused for longer than the timeout, so its peers receive no heartbeats.',
    },
  },
  network: {
    id: 'messages/disagree',
    title: 'Conflicting views',
    question: 'Can A and B disagree?',
    scenario: twoOpinions,
    check: disagree,
    hints: [
      'C sends a separate heartbeat to each peer, so choose one receiver.',
      'Heartbeats are sent every 50 ms, and the timeout is 120 ms. How many consecutive heartbeats must be lost?',
      'Two in a row are enough. Drop a heartbeat from C to A, and then the next one.',
    ],
    solution: {
      actions: SOLUTION_DISAGREE,
      message:
        'Two consecutive heartbeats from C to A are dropped, while those from C to B still arrive.',
    },
  },
};

interface Props {
  label: string;
  target: keyof typeof EXERCISES;
  children?: Snippet | undefined;
}
let { label, target, children }: Props = $props();

type MessagesPlayer = PlayerOf<typeof messages>;

let selected: Selection | undefined = $state.raw();

function actions(player: MessagesPlayer) {
  if (target === 'server') {
    // The opening figure's suggestions include a crash, which this exercise forbids.
    const ofC = buttonsOfC(player.state).map((button) => ({ ...button, isSuggested: false }));
    return [...player.buttons, ...ofC];
  }
  const message = selected?.id ?? 0;
  const faults = [
    ['Drop', { do: 'drop', message, forTicks: FOR_TICKS }],
    ['Delay 50 ms', { do: 'delay', message, ticks: ms(50), forTicks: FOR_TICKS }],
  ] as const;
  const buttons = faults.map(([label, action]) => ({
    label,
    kind: 'fault' as const,
    unavailable: selected ? undefined : 'Select a heartbeat first.',
    action() {
      // A heartbeat that has arrived can only be changed by returning to when it was sent.
      player.seek(beforeActing(player.state.cluster, player.cursor, action));
      player.act(action);
      selected = undefined;
    },
  }));
  return [...buttons, ...player.buttons];
}

function clusterAroundC({ cluster }: MessagesState) {
  const { nodes, network } = cluster;
  return {
    ...cluster,
    nodes: [1, C, 2].flatMap((lane) => nodes.filter(({ id }) => id === lane)),
    network: { ...network, messages: network.messages.filter(({ from }) => from === C) },
  };
}

const barsOf = ({ suspicions }: MessagesState) =>
  suspicions.map(({ by, of, fromTicks, toTicks }) => ({
    node: by,
    fromTicks,
    toTicks,
    label: `suspects ${letterOf(of)}`,
    // C can suspect both of its peers at once.
    track: of === 2 ? 2 : 0,
    isDashed: false,
    color: { 'data-concept': 'corrupt' },
  }));
</script>

<FigureExercise {...EXERCISES[target]} {label} {actions} stageHeight="13rem" {children}>
  {#snippet stage(player)}
    {const onselect = $derived((selection: Selection | undefined) => {
      player.pause();
      selected = selection;
    })}
    <p class="ui-note">Each arrow is a heartbeat from C.</p>
    <SpaceTime
      state={clusterAroundC(player.state)}
      nowTicks={player.nowTicks}
      windowTicks={ms(420)}
      isAcross
      {selected}
      onselect={target === 'network' ? onselect : undefined}
    >
      {#snippet besides(sheet)}
        <LaneBars bars={barsOf(player.state)} {sheet} nowTicks={player.state.cluster.nowTicks} />
      {/snippet}
    </SpaceTime>
  {/snippet}
</FigureExercise>
