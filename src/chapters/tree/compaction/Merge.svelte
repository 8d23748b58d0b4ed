<script lang="ts">
// The first figure of the compaction page, in which a few small tables are merged key by key.
import CostBars from '../../../kit/draw/CostBars.svelte';
import { Player } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import Prose from '../../../kit/ui/Prose.svelte';
import { Steady } from '../../../kit/ui/steady.svelte.ts';
import TextField from '../../../kit/ui/TextField.svelte';
import { TypedValue } from '../../../kit/ui/typed-value.svelte.ts';
import MergeTables from './MergeTables.svelte';
import { KEY_LENGTH_MAX, merge } from './merge-scenario.ts';
import { CROWDED_TABLES_MAX, type MergeAction, READ_KEY, TABLES_MAX } from './merge-world.ts';

const player = new Player(merge);

/** The events of a continuous step share its time equally, and the drawing follows each in turn. */
const moment = $derived.by(() => {
  if (!player.between) return { now: player.state };
  const { action, index, from, end } = player.between.step;
  const first = from ?? player.stepsOf(action)[index - 1]?.end ?? player.run.spans[action]!.first;
  const position = first + player.between.progress * (end - first);
  const [before, now] = [player.stateAt(Math.floor(position)), player.stateAt(Math.ceil(position))];
  return { before, now, progress: position % 1 };
});
const { cost, key, snapshot, inputCount } = $derived(moment.now);
const showsCost = $derived(cost.before !== undefined && !snapshot && !inputCount);

/** Until the reader types, the field follows the run's latest key, also after a cue or a link. */
const typed = new TypedValue(
  player,
  () => player.run.history.actions.findLast((one) => 'key' in one)?.key ?? READ_KEY,
);
/** Put and Delete appear when the reader enters the field, or once their first action has ended. */
let offersWrites = $state(false);
const hasActed = new Steady(player, () => !player.isAtPrompt && !player.isFollowing);
$effect(() => {
  if (hasActed.value) offersWrites = true;
});

/** Compact and Write more share a button, because only one of them is available at a time. */
const next = new Steady(player, () =>
  player.buttons.slice(1).find(({ unavailable }) => unavailable === undefined),
);

function act(verb: 'get' | 'put' | 'delete', key = typed.value.trim()): void {
  const isScripted = verb === 'get' && key === READ_KEY && player.isAtPrompt;
  const action: MergeAction = isScripted ? { do: 'read' } : { do: verb, key };
  if (!merge.parse(action)) player.notify('Type a key first.');
  else if (verb !== 'get' && player.stateAfterBegun.tables.length >= CROWDED_TABLES_MAX)
    player.notify(
      `This figure has room for only ${CROWDED_TABLES_MAX} tables. Compact them first.`,
    );
  else player.act(action);
}
</script>

{#snippet keyButton(verb: 'get' | 'put' | 'delete', text: string)}
  <button
    class="action"
    type={verb === 'get' ? 'submit' : 'button'}
    data-label="{text} {typed.value.trim()}"
    data-primary={verb === 'get' && !next.value?.isSuggested ? '' : undefined}
    data-unlisted={verb === 'get' ? undefined : ''}
    onclick={() => act(verb)}
  >
    <Prose {text} />
  </button>
{/snippet}

<Figure
  {player}
  question="Every flush adds a table. How do reads stay fast?"
  storyPresses={2}
  actions="none"
>
  {#snippet stage()}
    <div class="ui-stack">
      <MergeTables {...moment} onread={(key) => act('get', key)} />
      <div class="ui-stack" style:visibility={showsCost ? undefined : 'hidden'}>
        <CostBars
          unit="Tables checked for {key}"
          max={Math.max(TABLES_MAX, cost.before ?? 0)}
          bars={[
            { name: 'Before compaction', count: cost.before, part: 'before' },
            { name: 'After compaction', count: cost.after, part: 'after' },
          ]}
        />
      </div>
    </div>
  {/snippet}
  {#snippet controls()}
    <form
      class="ui-row"
      onsubmit={(event) => event.preventDefault()}
      onfocusin={({ target }) => (offersWrites ||= target instanceof HTMLInputElement)}
    >
      <TextField
        label="Key"
        maxlength={KEY_LENGTH_MAX}
        characters={KEY_LENGTH_MAX}
        bind:value={typed.value}
      />
      {@render keyButton('get', 'Read')}
      {#if offersWrites}
        {@render keyButton('put', 'Put')}
        {@render keyButton('delete', 'Delete')}
      {/if}
      {#if next.value}
        {const { action, isSuggested, label = merge.label(action) } = $derived(next.value)}
        {const { unavailable } = $derived(
          merge.buttons(player.stateAfterBegun).find((one) => one.action.do === action.do)!,
        )}
        <button
          class="action next"
          disabled={unavailable !== undefined}
          title={unavailable}
          type="button"
          data-label={label}
          data-primary={isSuggested ? '' : undefined}
          onclick={() => player.act(action)}
        >
          <Prose text={label} />
        </button>
      {/if}
    </form>
  {/snippet}
</Figure>

<style>
form {
  flex: 1;
}

/* It stays in place when its label changes, and when Put and Delete appear. */
.next {
  justify-content: center;
  min-width: 6.25rem;
  margin-inline-start: auto;
}

@container figure (width < 30rem) {
  form {
    gap: var(--space-1);
  }

  form :global(label) {
    width: calc(100% - 15.25rem);
  }

  form :global(label > :first-child) {
    display: none;
  }

  /* The longest key fits only in a proportional font. */
  form :global(label > input.control) {
    padding-inline: 3px 0;
    font-family: inherit;
  }

  form button.action {
    flex: none;
    min-width: var(--target);
    padding-inline: var(--space-1);
  }

  form button.next {
    min-width: 5.25rem;
    padding-inline: 0;
  }
}

/* The field and Read fill the first of two rows. */
@container figure (width < 21rem) {
  form :global(label) {
    width: calc(100% - 3.25rem);
  }
}
</style>
