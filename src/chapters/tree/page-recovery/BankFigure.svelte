<script lang="ts">
// Figure: a power cut during a transfer. The reader also decides which unsynced writes survive.
import { Player, type PlayerOf } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import SelectField from '../../../kit/ui/SelectField.svelte';
import { actingInOrder } from '../../../systems/sql/sqlite/in-order.ts';
import BankView from './BankView.svelte';
import { set } from './histories.ts';
import { journal, overwrite, wal } from './scenario.ts';
import { SURVIVORS, type Survivors, SYNCHRONOUS, type Synchronous } from './state.ts';

interface Props {
  question: string;
  of?: 'overwrite' | 'journal' | 'wal';
  player?: PlayerOf<typeof journal>;
}
let {
  question,
  of = 'overwrite',
  player = new Player({ overwrite, journal, wal }[of]),
}: Props = $props();

const TEXTS: Record<Survivors, string> = {
  all: 'all survive',
  none: 'all are lost',
  database: 'only the database’s survive',
  torn: 'the last is torn',
};

// svelte-ignore state_referenced_locally (a figure keeps its player)
const act = actingInOrder(player);
const { mode, audit } = $derived(player.state);
/** The reader's choice stays on display while it waits for SQLite. */
let requested: Synchronous | undefined = $state();
const { actions } = $derived(player.run.history);
const lastUsed = $derived(actions.findLast((action) => action.do === 'restart')?.survivors);
let survivors: Survivors = $derived(lastUsed ?? 'all');

/** Immediately after a restart, a new choice repeats that restart. */
function choose(chosen: Survivors): void {
  survivors = chosen;
  const { first = 0 } = player.run.spans.at(-1) ?? {};
  if (actions.at(-1)?.do !== 'restart' || player.cursor <= first) return;
  player.seek(first);
  void act({ do: 'restart', survivors: chosen });
}

async function request(synchronous: Synchronous): Promise<void> {
  requested = synchronous;
  await act(set(synchronous));
  requested = undefined;
}

const isRuined = $derived(audit?.outcome === 'corrupt' || audit?.outcome === 'wrong total');
const buttons = $derived(
  player.buttons.map(({ action, ...button }) => {
    if (action.do === 'transfer' && isRuined)
      return { label: 'Start over', action: () => player.reset(), isManual: true };
    const press = () => void act(action.do === 'restart' ? { ...action, survivors } : action);
    return { ...button, label: player.scenario.label(action), action: press };
  }),
);
</script>

<Figure
  {player}
  {question}
  stopsAtEvents
  storyPresses={of === 'journal' ? 1 : 2}
  hasCode={false}
  actions={() => buttons}
>
  {#snippet stage()}<BankView {player} />{/snippet}
  {#snippet controls()}
    <div class={['settings ui-row', { both: mode !== 'OFF' }]}>
      {#if mode !== 'OFF'}
        <SelectField
          label="synchronous"
          options={SYNCHRONOUS}
          value={requested ?? player.state.synchronous}
          onchoose={request}
        />
      {/if}
      <SelectField
        label="Unsynced writes"
        options={SURVIVORS.filter((one) => mode !== 'OFF' || one !== 'database')}
        value={survivors}
        textOf={(one) => TEXTS[one]}
        onchoose={choose}
      />
    </div>
  {/snippet}
</Figure>

<style>
.settings {
  flex: 1 1 16rem;
  gap: var(--space-1) var(--space-4);
}

.both {
  flex-basis: 100%;
}

/* On a phone, both menus fit in one row only with their labels above them. */
@media (width < 40rem) {
  .both {
    display: grid;
    grid-template-columns: 6rem minmax(0, 1fr);
    gap: var(--space-2);
  }

  .both > :global(label) {
    display: grid;
    gap: 0;
    line-height: 1.1;
  }

  .both > :global(label select.control) {
    width: 100%;
  }
}
</style>
