<script lang="ts">
// The manifest figure, which shows how superblocks and manifest edits determine the files that make
// up the database.

import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import Lazy from '../../../kit/ui/Lazy.svelte';
import RadioRow from '../../../kit/ui/RadioRow.svelte';
import ChainStage from './ChainStage.svelte';
import { manifest, THREE_TABLES } from './scenario.ts';
import type { CrashPoint } from './world.ts';

type ManifestPlayer = PlayerOf<typeof manifest>;

const CRASH_POINTS = [
  ['before', 'before the edit'],
  ['after', 'after the edit'],
] as const;

function crashPointOf({ run }: ManifestPlayer): CrashPoint {
  return run.history.actions.findLast((action) => action.do === 'crash')?.when ?? 'after';
}

/** The first tab offers the crash, or a restart if the power is off, and the others all the rest. */
function actions(player: ManifestPlayer, tab: string) {
  if (tab !== 'stage') return player.buttons.filter(({ action }) => action.do !== 'crash');
  const isOff = player.state.phase === 'off' && player.run.history.actions.at(-1)?.do === 'cut';
  const first = player.buttons.find(({ action }) =>
    isOff ? action.do === 'restart' : action.do === 'crash' && action.when === crashPointOf(player),
  );
  const fill = player.buttons.find(({ action }) => action.do === 'fill');
  return first && fill ? [first, { ...fill, label: 'Add table' }] : [];
}
</script>

<Figure
  scenario={manifest}
  question="Which files make up the database?"
  stageLabel="Files"
  {actions}
  tabs={[
    { id: 'details', label: 'Details', body: details },
    { id: 'bytes', label: 'Bytes', body: bytes },
  ]}
>
  {#snippet stage(player)}
    <ChainStage state={player.state} />
  {/snippet}
  {#snippet controls(player, tab)}
    {#if tab === 'stage'}
      <RadioRow
        label="Crash"
        options={CRASH_POINTS}
        value={crashPointOf(player)}
        onchoose={(when) => player.actInstead([...THREE_TABLES, { do: 'crash', when }])}
      />
    {/if}
  {/snippet}
</Figure>

{#snippet details(player: ManifestPlayer)}
  <Lazy load={() => import('./ManifestStage.svelte')} props={{ player }} />
{/snippet}

{#snippet bytes(player: ManifestPlayer)}
  <Lazy load={() => import('./ManifestBytes.svelte')} props={{ player }} />
{/snippet}
