<script lang="ts" module>
// The memtable figure, which follows puts and deletes from the memtable through a flush to level 0.
import { prepare } from '../../../kit/play/history.ts';
import { FULL, memtable } from './scenario.ts';

await prepare(memtable);
</script>

<script lang="ts">
import { tick } from 'svelte';
import { fullCaption } from '../../../kit/play/full.ts';
import { Player } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import Icon from '../../../kit/ui/Icon.svelte';
import Prose from '../../../kit/ui/Prose.svelte';
import { Steady } from '../../../kit/ui/steady.svelte.ts';
import TextField from '../../../kit/ui/TextField.svelte';
import FlushStage from './FlushStage.svelte';
import { buttonsFor, DELETED_KEY, KEY_LENGTH_MAX, limitOf } from './scenario.ts';
import { withFlushed } from './shelves.ts';
import type { MemtableAction } from './world.ts';

const VERBS: Partial<Record<MemtableAction['do'], string>> = {
  put: 'Put',
  delete: 'Delete',
  get: 'Get',
};

let form: HTMLFormElement;
const player = new Player(memtable);

/** The field follows the run's latest key, so that it is right after a cue, a link or Start over. */
let key = $derived.by(() => {
  const own = player.run.history.actions.slice(FULL.length);
  const isScript = player.run.history.actions === memtable.script;
  return (!isScript && own.findLast((action) => 'key' in action)?.key) || DELETED_KEY;
});
/** Set from the reader's typing until their next press. */
let isTyped = $derived.by(() => {
  void player.run;
  return false;
});

const now = $derived(player.stateAfterBegun);
const offered = $derived(buttonsFor(player.playing ? now : player.state, key));
const suggestion = new Steady(
  () => player.playing && !isTyped,
  () => {
    const available = offered.filter(({ unavailable }) => unavailable === undefined);
    const button =
      available.find(({ action, isSuggested }) => (isTyped ? action.do === 'put' : isSuggested)) ??
      available[0];
    return { button, place: offered.indexOf(button as (typeof offered)[number]) };
  },
);
const suggested = $derived(suggestion.value.button);
const buttons = $derived(suggested ? offered.with(suggestion.value.place, suggested) : offered);
/** The field and the power cut appear with the reader's first move, and then stay. */
let hasBegun = $state(false);
$effect(() => {
  if (!player.isAtPrompt && !player.isFollowing) hasBegun = true;
});

/** A detail of a flush shows the table's entries up to the one that it highlights. */
const shown = $derived.by(() => {
  const { step, state } = player;
  if (!step?.isDetail || step.end !== player.cursor) return state;
  const { tables } = player.stateAt(player.run.spans[step.action]?.end ?? 0);
  const rows = tables.find(({ number }) => number === state.flushingTo)?.rows ?? [];
  const last = rows.findIndex(({ sequence }) => step.focus.includes(`entry-${sequence}`));
  return withFlushed(state, rows.slice(0, last + 1));
});

/** While a flush copies its entries, the drawing has the finished table, and moves them into it. */
const copying = $derived(player.between);

/** The button disappears with the power, so a reader at the keyboard continues at Restart. */
function cutPower({ detail }: MouseEvent): void {
  player.act({ do: 'cut' });
  player.seek(player.length);
  if (detail === 0)
    void tick().then(() => form.querySelector('button')?.focus({ preventScroll: true }));
}

function act(action: MemtableAction): void {
  const limit = limitOf(now, action);
  if (limit) player.notify(fullCaption(limit));
  else if ('key' in action && key === '') player.notify('Type a key first.');
  else player.act(action);
}
</script>

<Figure
  {player}
  question="Where do writes and deletes go?"
  storyPresses={3}
  stageHeight="24rem"
  actions="none"
>
  {#snippet stage()}
    <div class="stage">
      <FlushStage
        now={copying?.after ?? shown}
        copied={copying?.progress}
        followed={player.step?.focus.at(-1)}
      />
      {#if hasBegun && !player.state.isOff}
        <button class="action cut" type="button" data-kind="fault" data-unlisted onclick={cutPower}>
          <Icon name="crash" size={16} />Cut the power
        </button>
      {/if}
    </div>
  {/snippet}
  {#snippet controls()}
    <form
      class="ui-row"
      class:begun={hasBegun}
      bind:this={form}
      onsubmit={(event) => event.preventDefault()}
    >
      {#each buttons.filter(({ action }) => hasBegun || action.do !== 'put') as button (VERBS[button.action.do])}
        {@const { action, unavailable } = button}
        {@const verb = VERBS[action.do]}
        {@const label = button.label ?? ((hasBegun && verb) || memtable.label(action))}
        {#if action.do === 'put'}
          <TextField
            label="Key"
            maxlength={KEY_LENGTH_MAX}
            characters={KEY_LENGTH_MAX}
            bind:value={() => key, (text) => ([key, isTyped] = [text, true])}
          />
        {/if}
        <button
          class="action"
          type={action.do === 'put' ? 'submit' : 'button'}
          data-label={label}
          data-unlisted={verb ? '' : undefined}
          data-primary={button === suggested ? '' : undefined}
          disabled={unavailable !== undefined}
          title={unavailable}
          onclick={() => act(action)}
        >
          <Prose text={label} />
        </button>
      {/each}
    </form>
  {/snippet}
</Figure>

<style>
.stage {
  position: relative;
}

/* It sits on the frame of the memory that it erases. */
.cut {
  position: absolute;
  inset: -0.5rem var(--space-2) auto auto;
  gap: var(--space-1);
  padding-inline-end: var(--space-2);
  font-size: var(--text-label);
}

form {
  flex: 1;
  flex-wrap: nowrap;
  min-width: 0;
}

form > :first-child {
  min-width: 7.75rem;
  justify-content: center;
}

form :global(label) {
  min-width: 0;
}

@container figure (width < 30rem) {
  .begun {
    gap: var(--space-1);
  }

  form :global(label > :first-child) {
    display: none;
  }
}
</style>
