<script lang="ts">
// The manifest figure, which shows how manifest edits determine the files that make up the
// database.

import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import RadioRow from '../../../kit/ui/RadioRow.svelte';
import ManifestStage from './ManifestStage.svelte';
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

/** Crashes a compaction of the reader's tables, in place of the crash that ends the run, if any. */
function crashInstead(player: ManifestPlayer, when: CrashPoint): void {
  const { actions } = player.run.history;
  const before = actions.at(-1)?.do === 'crash' ? actions.slice(0, -1) : actions;
  // The script and a link's run can end with nothing to compact.
  const hasAdded = actions !== manifest.script && before.at(-1)?.do === 'fill';
  player.actInstead([...(hasAdded ? before : THREE_TABLES), { do: 'crash', when }]);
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
      onchoose={(when) => crashInstead(player, when)}
    />
  {/snippet}
</Figure>
