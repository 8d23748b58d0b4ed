<script lang="ts">
// The figure of the chapter and its exercises: orders travel from clients to the disk, and a power
// cut shows which acknowledgments were premature.
import type { SyncMode } from '../../../kit/engine.ts';
import { fullCaption } from '../../../kit/play/full.ts';
import { Player, type PlayerOf } from '../../../kit/play/player.svelte.ts';
import type { Button } from '../../../kit/ui/Actions.svelte';
import Figure, { type FigureOverrides } from '../../../kit/ui/Figure.svelte';
import RadioRow from '../../../kit/ui/RadioRow.svelte';
import { isInFlight } from '../../../systems/store/projections/store.ts';
import OrderRows from './OrderRows.svelte';
import { clientWrites } from './projection.ts';
import { acknowledgedWrites, SYNCS, WRITES_MAX } from './scenario.ts';
import type { OrdersAction } from './world.ts';

interface Props extends FigureOverrides<PlayerOf<typeof acknowledgedWrites>> {
  /** The sync mode that is selected before the first write. */
  firstSync?: SyncMode;
  offersLie?: boolean;
}
let {
  player = new Player(acknowledgedWrites),
  id = acknowledgedWrites.id,
  question = 'Can a power cut lose an acknowledged order?',
  firstSync = 'none',
  offersLie = false,
}: Props = $props();

const writes = $derived(player.run.history.actions.filter((action) => action.do === 'write'));
/** The reader's selection applies to one run. Any other, such as a cue's, shows its last write's mode. */
let chosen: { run: object; mode: SyncMode } | undefined = $state.raw();
const sync = $derived(
  chosen?.run === player.run ? chosen.mode : (writes.at(-1)?.sync ?? firstSync),
);

function choose(mode: SyncMode): void {
  chosen = { run: player.run, mode };
}

const isFull = $derived(clientWrites(player.stateAfterBegun.store).length >= WRITES_MAX);

const isOff = $derived(player.state.store.phase === 'off');
/** A power cut is suggested once a client has received a reply that no restart has tested. */
const hasUntestedReply = $derived(
  clientWrites(player.state.store).some((order) => !order.fate && !isInFlight(order)),
);

function write(): void {
  if (isFull) player.notify(fullCaption(`${WRITES_MAX} orders`));
  else if (sync !== 'normal') player.act({ do: 'write', sync });
  else {
    cancelTimer();
    player.act({ do: 'write', sync: 'normal', pauses: true });
  }
}

/** Removes the pause after the write on display, unless its timer has already fired. */
function cancelTimer(): void {
  const { entries, cursor, run } = player;
  const first = run.spans.at(-1)?.first ?? 0;
  const pause = entries.slice(first).find(({ event }) => event.type === 'client.pause');
  if (!pause || cursor <= first || cursor > pause.index + 1) return;
  player.seek(pause.index);
  player.amend(run.history.actions.with(-1, { do: 'write', sync: 'normal' }));
}

/** A press that writes nothing carries the selection over to its run. */
const keepingSync = (action: OrdersAction) => (): void => {
  const mode = sync;
  player.act(action);
  choose(mode);
};

const buttons: Button<OrdersAction>[] = $derived([
  {
    action: keepingSync({ do: 'cut' }),
    label: 'Cut the power',
    kind: 'fault',
    unavailable: isOff ? 'The machine has no power.' : undefined,
  },
  isOff
    ? { action: keepingSync({ do: 'restart', survive: 'nothing' }), label: 'Turn it on again' }
    : {
        action: write,
        label: 'Write an order',
        unavailable: isFull ? undefined : player.buttons[0]?.unavailable,
        isSuggested: !hasUntestedReply,
      },
  ...player.buttons
    .filter(({ action }) => offersLie && action.do === 'lie')
    .map(({ action, ...button }) => ({
      ...button,
      action: keepingSync(action),
      label: player.scenario.label(action),
    })),
]);
</script>

<Figure {player} {id} {question} storyPresses={5} stageHeight="12rem" actions={() => buttons}>
  {#snippet stage()}
    <OrderRows {player} isCompact={id !== acknowledgedWrites.id} />
  {/snippet}
  {#snippet controls()}
    <RadioRow
      label="Next sync mode"
      options={SYNCS.map((mode) => [mode, mode] as const)}
      value={sync}
      onchoose={choose}
    />
  {/snippet}
</Figure>
