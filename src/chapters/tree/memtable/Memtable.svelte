<script lang="ts" module>
// The memtable figure, which follows puts and deletes from the memtable through a flush to level 0.
import { prepare } from '../../../kit/play/history.ts';
import { FULL, memtable } from './scenario.ts';

await prepare(memtable);
</script>

<script lang="ts">
import { onMount, tick } from 'svelte';
import { fullCaption } from '../../../kit/play/full.ts';
import { Player } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import Icon from '../../../kit/ui/Icon.svelte';
import Prose from '../../../kit/ui/Prose.svelte';
import { Steady, UNFINISHED } from '../../../kit/ui/steady.svelte.ts';
import TextField from '../../../kit/ui/TextField.svelte';
import { TypedValue } from '../../../kit/ui/typed-value.svelte.ts';
import FlushStage from './FlushStage.svelte';
import { copiesOf, prepareRecoveries, recover } from './recoveries.ts';
import { buttonsFor, DELETED_KEY, KEY_LENGTH_MAX, limitOf } from './scenario.ts';
import { sceneOf } from './scene.ts';
import type { MemtableAction } from './world.ts';

const VERBS: Partial<Record<MemtableAction['do'], string>> = {
  put: 'Put',
  delete: 'Delete',
  get: 'Get',
};

const OPENING: readonly MemtableAction['do'][] = ['flush', 'restart', 'put'];

let form: HTMLFormElement;
const player = new Player(memtable);

/** Until the reader types, the field follows the run's latest key, also after a cue or a link. */
const field = new TypedValue(player, () => {
  const own = player.run.history.actions.slice(FULL.length);
  const isScript = player.run.history.actions === memtable.script;
  return (!isScript && own.findLast((action) => 'key' in action)?.key) || DELETED_KEY;
});
const key = $derived(field.value);

const now = $derived(player.stateAfterBegun);
const offered = $derived(buttonsFor(player.playing ? now : player.state, key));
const held = new Steady(
  player,
  () => {
    const available = offered.filter(({ unavailable }) => unavailable === undefined);
    const button =
      available.find(({ action, isSuggested }) =>
        field.isEdited ? action.do === 'put' : isSuggested,
      ) ?? available[0];
    const hasActed = !player.isAtPrompt && !player.isFollowing;
    return { first: offered[0]!, suggested: button?.action.do, hasActed };
  },
  () => field.isEdited,
);
const { first, suggested } = $derived(held.value);
/** Restart keeps the place of Flush until recovery has ended. */
const buttons = $derived(
  first.action.do === offered[0]?.action.do
    ? offered
    : offered.with(0, { ...first, unavailable: UNFINISHED }),
);
/** The other controls appear once the reader selects the field, or their first action has ended. */
let staysBegun = $state(false);
const hasBegun = $derived(staysBegun || held.value.hasActed);
$effect(() => {
  if (hasBegun) staysBegun = true;
});

/** The text beside the figure discusses gets and deletes once there is a table. */
const offersAll = $derived(hasBegun || (player.isFollowing && player.state.tables.length > 0));

const scene = $derived(sceneOf(player));
const { cursor, state: drawn } = $derived(scene);
const copies = $derived(copiesOf(player.run.history));
const found = $derived(recover(copies[cursor]));
onMount(() => void prepareRecoveries());

/** The button is disabled without power, so a reader at the keyboard continues at Restart. */
function cutPower({ detail }: MouseEvent): void {
  player.seek(cursor);
  player.act({ do: 'cut' });
  player.seek(player.length);
  if (detail === 0)
    void tick().then(() => form.querySelector('button')?.focus({ preventScroll: true }));
}

function act(action: MemtableAction): void {
  const limit = limitOf(now, action);
  if (limit) player.notify(fullCaption(limit));
  else if ('key' in action && key === '') player.notify('Type a key first.');
  else if (isFlushing() && 'key' in action) {
    player.act(action);
    player.notify(
      `The figure has finished the flush before your ${action.do}. A store would not wait, because it flushes in the background.`,
    );
  } else player.act(action);
}

function isFlushing(): boolean {
  const span = player.run.spans[player.currentStep?.action ?? -1];
  const action = player.run.history.actions[player.currentStep?.action ?? -1];
  return action?.do === 'flush' && scene.cursor < span!.end;
}
</script>

<Figure
  {player}
  question="How does a memtable reach the disk?"
  storyPresses={3}
  stageHeight="22.5rem"
  actions="none"
>
  {#snippet stage()}
    <div class="stage">
      <FlushStage {scene} progress={() => player.leg?.progress} />
      <p class="recovery ui-small">
        <!-- Until a flush or a power cut, the data is plainly in the only file. -->
        {#if drawn.isOff || drawn.logs.length + drawn.tables.length > 1}
          A recovery now finds {found.keys} in <b>{found.files}</b>.
        {/if}
      </p>
      <button
        class="action cut"
        type="button"
        data-kind="fault"
        data-unlisted
        disabled={player.state.isOff}
        onclick={cutPower}
      >
        <Icon name="crash" size={16} />Cut the power
      </button>
    </div>
  {/snippet}
  {#snippet controls()}
    <form
      class={['ui-row', { begun: offersAll }]}
      bind:this={form}
      onsubmit={(event) => event.preventDefault()}
      onfocusin={({ target }) => (staysBegun ||= target instanceof HTMLInputElement)}
    >
      {#each buttons.filter(({ action }) => offersAll || OPENING.includes(action.do)) as button (VERBS[button.action.do])}
        {const { action, unavailable } = $derived(button)}
        {const verb = $derived(VERBS[action.do])}
        {const label = $derived(button.label ?? verb ?? memtable.label(action))}
        {#if action.do === 'put'}
          <TextField
            label="Key"
            maxlength={KEY_LENGTH_MAX}
            characters={KEY_LENGTH_MAX}
            bind:value={field.value}
          />
        {/if}
        <button
          class="action"
          type={action.do === 'put' ? 'submit' : 'button'}
          aria-label={offersAll && action.do === 'flush' ? label : undefined}
          data-label={label}
          data-unlisted={verb ? '' : undefined}
          data-primary={action.do === suggested ? '' : undefined}
          disabled={unavailable !== undefined}
          title={unavailable}
          onclick={() => act(action)}
        >
          {#if offersAll && action.do === 'flush'}
            <span>
              <Prose text="Flush" /><span class="rest"><Prose text=" to a table" /></span>
            </span>
          {:else}
            <Prose text={label} />
          {/if}
        </button>
      {/each}
    </form>
  {/snippet}
</Figure>

<style>
.stage {
  position: relative;
}

.recovery {
  height: 1.125rem;
  padding-block-start: 0.4rem;
  line-height: 1;
  text-align: center;
}

/* It sits on the frame of the memory that it erases. Its invisible borders enlarge the target. */
.action.cut {
  position: absolute;
  inset: -0.85rem 2% auto auto;
  background-clip: padding-box;
  border: solid transparent;
  border-width: 0.5rem 0;
  box-shadow: inset 0 0 0 1px var(--ink);
  gap: var(--space-1);
  padding-inline-end: var(--space-2);
  font-size: var(--text-label);
}

.action.cut:disabled {
  background: padding-box var(--surface);
}

/* The memory's note stays clear of the button. */
.stage :global(.medium.lost > p) {
  padding-inline-end: 8rem;
}

form {
  flex: 1;
  flex-wrap: nowrap;
  min-width: 0;
}

form > :first-child {
  min-width: min(7.75rem, 18cqw);
  justify-content: center;
}

form :global(label) {
  min-width: 0;
}

@container figure (width < 30rem) {
  .begun {
    gap: var(--space-1);
  }

  /* The row is full, so Put keeps its place at the end when the others appear. */
  [type='submit'] {
    order: 1;
  }

  form :global(input.control) {
    padding-inline: var(--space-1);
  }

  .rest,
  form :global(label > :first-child) {
    display: none;
  }
}
</style>
