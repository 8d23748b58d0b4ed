<script lang="ts">
// The manifest figure, which shows how manifest edits determine the files that make up the
// database.

import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import RadioRow from '../../../kit/ui/RadioRow.svelte';
import ManifestStage from './ManifestStage.svelte';
import { manifest, THREE_TABLES } from './scenario.ts';
import type { CrashPoint, ManifestAction } from './world.ts';

type ManifestPlayer = PlayerOf<typeof manifest>;

const CRASH_POINTS = [
  ['before', 'before the edit'],
  ['after', 'after the edit'],
] as const;

function crashPointOf({ run }: ManifestPlayer): CrashPoint {
  return run.history.actions.findLast((action) => action.do === 'crash')?.when ?? 'after';
}

/** Returns the run up to the last table that the reader added, or else the opening's three tables. */
function beforeCrash({ run }: ManifestPlayer): readonly ManifestAction[] {
  const { actions } = run.history;
  const count = actions.findLastIndex((action) => action.do === 'fill') + 1;
  const hasAdded = actions !== manifest.script && count > THREE_TABLES.length;
  return hasAdded ? actions.slice(0, count) : THREE_TABLES;
}

/** Offers the chosen crash, or a restart if a link has opened a run that ends in a power cut. */
function actions(player: ManifestPlayer) {
  const isOff = player.state.phase === 'off' && player.run.history.actions.at(-1)?.do === 'cut';
  return player.buttons.filter(({ action }) =>
    action.do === 'crash'
      ? !isOff && action.when === crashPointOf(player)
      : isOff || action.do === 'fill',
  );
}
</script>

<Figure scenario={manifest} question="Which files make up the database?" {actions}>
  {#snippet stage(player)}
    <ManifestStage state={player.state} />
  {/snippet}
  {#snippet controls(player)}
    <RadioRow
      label="Crash"
      options={CRASH_POINTS}
      value={player.run.history.actions.some((action) => action.do === 'cut')
        ? undefined
        : crashPointOf(player)}
      onchoose={(when) => player.actInstead([...beforeCrash(player), { do: 'crash', when }])}
    />
  {/snippet}
</Figure>
