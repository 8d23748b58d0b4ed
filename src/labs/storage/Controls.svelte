<script lang="ts">
// The lab's fields and buttons. They work during playback, so a reader never has to wait.
import { cutAndRestart } from '../../kit/play/crash.ts';
import type { PlayerOf } from '../../kit/play/player.svelte.ts';
import Prose from '../../kit/ui/Prose.svelte';
import Switch from '../../kit/ui/Switch.svelte';
import { LessonButton } from '../../kit/ui/steady.svelte.ts';
import TextField from '../../kit/ui/TextField.svelte';
import { type LsmScenario, TEXT_LENGTH_MAX } from '../../systems/store/lsm/scenario.ts';
import type { LsmAction } from '../../systems/store/lsm/world.ts';
import { type Put, type Suggestion, suggest } from './suggestion.ts';

interface Props {
  player: PlayerOf<LsmScenario>;
  key: string;
  value: string;
}
let { player, key = $bindable(), value = $bindable() }: Props = $props();

const RESTART = { do: 'restart' } as const;

let form: HTMLFormElement;

const put: Put = $derived({ do: 'put', key, value });
const done = $derived(player.begun.length);
const end = $derived(player.run.spans[done - 1]?.end ?? 0);
const { phase, isSyncing } = $derived(player.stateAt(end));
const suggested: Suggestion | undefined = $derived(
  phase === 'off' ? { action: RESTART } : suggest(player.run.history.actions.slice(0, done), put),
);

// svelte-ignore state_referenced_locally (a lab keeps its player)
const lesson = new LessonButton(player, () =>
  suggested
    ? (suggested.label ?? player.scenario.label(suggested.action))
    : 'Your turn: type any key',
);

// The drawing also changes the key.
$effect(() => {
  void [key, value];
  for (const input of form.querySelectorAll('input')) input.setCustomValidity('');
});

function act(action: LsmAction): void {
  if (!player.scenario.parse(action)) refuse();
  else if (action.do === 'cut') cutAndRestart(player, RESTART);
  else player.act(action);
}

function follow(): void {
  if (!suggested) {
    form.querySelector('input')?.focus();
    form.querySelector('input')?.select();
  } else {
    const { action } = suggested;
    // The suggested crash follows the acknowledgment, even if the reader has paused the write.
    if (action.do === 'cut') player.seek(end);
    act(action);
  }
}

function refuse(): void {
  const input = form.querySelectorAll('input')[key.length > TEXT_LENGTH_MAX ? 0 : 1];
  input?.setCustomValidity(`Shorten this text to ${TEXT_LENGTH_MAX} characters or fewer.`);
  input?.reportValidity();
}

function onsubmit(event: SubmitEvent): void {
  event.preventDefault();
  // An on-screen keyboard would cover the drawing.
  if (matchMedia('(pointer: coarse)').matches)
    form.querySelector<HTMLElement>('input:focus')?.blur();
  act(put);
}
</script>

{#snippet button(label: string, action: LsmAction)}
  <button
    class="action"
    type="button"
    data-kind={action.do === 'cut' ? 'fault' : undefined}
    data-label={label}
    data-do={action.do}
    style:grid-area={action.do}
    onclick={() => act(action)}
  >
    <Prose text={label} />
  </button>
{/snippet}

<form bind:this={form} inert={player.ended !== undefined} {onsubmit}>
  <button
    class="action"
    type="button"
    data-primary
    data-manual={suggested ? undefined : ''}
    style:grid-area="next"
    disabled={lesson.isDisabled}
    onclick={(event) => lesson.press(event, follow)}
  >
    <span class="ui-ellipsis">{lesson.value}</span>
  </button>
  <div class="fields ui-equal">
    <TextField label="Key" bind:value={key} />
    <TextField label="Value" bind:value />
  </div>
  <button class="action" data-label="Put" style:grid-area="put">Put</button>
  {@render button('Get', { do: 'get', key })}
  {@render button('Delete', { do: 'delete', key })}
  {@render button('Scan', { do: 'scan', key })}
  {@render button('Flush', { do: 'flush' })}
  {@render button('Compact', { do: 'compact' })}
  {@render button('Write many', { do: 'many' })}
  <Switch label="Sync" isOn={isSyncing} onclick={() => act({ do: 'sync', isOn: !isSyncing })} />
  {@render button('Cut the power', { do: 'cut' })}
</form>

<style>
form {
  display: grid;
  flex: 1 1 100%;
  grid-template-areas:
    'next next next next next next next next next next next next'
    'text text text text text text text text text text text text'
    'put put put get get get delete delete delete scan scan scan'
    'flush flush flush compact compact compact compact many many many many many'
    'switch switch switch switch switch cut cut cut cut cut cut cut';
  grid-template-columns: repeat(12, minmax(0, 1fr));
  gap: var(--space-1);
}

/* Below the drawing, the controls have more width and less height. */
@container figure (width > 22rem) {
  form {
    grid-template-areas:
      'next next next next next next next cut cut cut cut cut'
      'text text text text text text text text text text text text'
      'put put put get get get delete delete delete scan scan scan'
      'flush flush flush compact compact compact many many many switch switch switch';
    gap: 3px;
  }
}

/* A phone has room for three rows. */
@container figure (22rem < width < 30rem) {
  form {
    display: flex;
    flex-wrap: wrap;
  }

  form > [data-primary],
  .fields {
    flex: 1 1 62%;
    min-width: 0;
  }

  form > :is([data-primary], [data-do='cut']) {
    order: -1;
  }

  form > :global(.action:not([data-primary])) {
    min-width: var(--target);
    font-size: var(--text-label);
  }
}

@container figure (width > 38rem) {
  form {
    grid-template-areas:
      'text text text text text text put get delete scan flush flush'
      'next next next compact compact many many switch switch cut cut cut';
  }
}

form[inert] {
  opacity: 0.4;
}

form :global(.action.action) {
  justify-content: center;
  padding-inline: 2px;
  white-space: nowrap;
}

.fields {
  grid-area: text;
  gap: var(--space-2);
}

.fields :global(label) {
  --gap: var(--space-1);
}

.fields :global(input.control) {
  flex: 1;
  font-family: var(--font-ui); /* fits more of a long key */
}

/* Beside a tall drawing, each field has its own row. */
@media (width >= 72rem) and (height >= 46rem) {
  @container figure (width <= 22rem) {
    .fields {
      grid-auto-flow: row;
      margin-block: var(--space-4) var(--space-1);
    }

    .fields :global(label) {
      display: grid;
      grid-template-columns: 2.25rem 1fr;
    }

    .fields :global(input.control) {
      min-width: 100%;
    }
  }
}
</style>
