<script lang="ts">
// Exercise: choose the settings with which a cluster passes every trial.
import type { Snippet } from 'svelte';
import FigureExercise from '../../../kit/exercise/FigureExercise.svelte';
import { showWith } from '../../../kit/play/settings.ts';
import SelectField from '../../../kit/ui/SelectField.svelte';
import { checkSettings } from './check.ts';
import Replicas from './Replicas.svelte';
import { configure, RUN, set } from './scenario.ts';
import { ANN, type Settings } from './trial.ts';

let { label, children }: { label: string; children?: Snippet } = $props();

const READS = {
  follower: 'a follower, at once',
  leader: 'the leader',
  position: 'a follower, at Ann’s position',
  latest: 'a follower that checks with A',
};
</script>

<FigureExercise
  id="replica-lag/configure"
  {label}
  title="Configure the cluster"
  question="Which settings pass every trial?"
  scenario={configure}
  stageHeight="15rem"
  check={({ state }) => checkSettings(state.calls[ANN] && state.trial)}
  hints={[
    'Fix one trial at a time. The first depends on where Ann reads, and on what that server waits for.',
    'A write must be on more than one server to survive a crash, but the leader cannot wait for a server that is down.',
    'If two of three servers have the write, at least one follower has it, but not always the same one.',
  ]}
  solution={{
    actions: [set({ read: 'position', replicas: 2, promote: 'longest' }), RUN],
    message:
      'Make the follower wait for Ann’s log position, acknowledge a write when two servers have it, and promote the follower with the longest log.',
  }}
  {children}
>
  {#snippet stage({ state, nowTicks })}<Replicas view={state} {nowTicks} />{/snippet}
  {#snippet controls(player)}
    {const { actions } = $derived(player.run.history)}
    {const settings = $derived(
      actions.findLast((action) => action.do === 'set') ?? player.state.trial,
    )}
    {const change = $derived((to: Partial<Settings>) =>
      showWith(player, set({ ...settings, ...to })),
    )}
    <SelectField
      label="Read from"
      options={['follower', 'leader', 'position', 'latest'] as const}
      value={settings.read}
      textOf={(read) => READS[read]}
      onchoose={(read) => change({ read })}
    />
    <SelectField
      label="Writes wait for"
      options={[1, 2, 3]}
      value={settings.replicas}
      textOf={(count) => `${count} of 3 servers`}
      onchoose={(replicas) => change({ replicas })}
    />
    <SelectField
      label="Promote"
      options={['B', 'C', 'longest'] as const}
      value={settings.promote}
      textOf={(rule) => (rule === 'longest' ? 'the longest log' : `always ${rule}`)}
      onchoose={(promote) => change({ promote })}
    />
  {/snippet}
</FigureExercise>
