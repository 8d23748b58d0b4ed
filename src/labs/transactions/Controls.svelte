<script lang="ts">
// The lab's fields and buttons. The buttons act as the selected client, even during playback.
import { rove } from '../../kit/draw/roving.ts';
import type { Isolation } from '../../kit/engine.ts';
import type { PlayerOf } from '../../kit/play/player.svelte.ts';
import type { ActionButton } from '../../kit/play/scenario.ts';
import { capitalize } from '../../kit/text/format.ts';
import Prose from '../../kit/ui/Prose.svelte';
import RadioRow from '../../kit/ui/RadioRow.svelte';
import { LessonButton } from '../../kit/ui/steady.svelte.ts';
import TextField from '../../kit/ui/TextField.svelte';
import {
  CLIENTS,
  type Client,
  type Operation,
  operationsOf,
  operationText,
  TEXT_LENGTH_MAX,
} from './operations.ts';
import { endingsOf, type transactionLab } from './scenario.ts';
import { dataOf, keysOf, type LabState, latestOf } from './state.ts';
import { suggest } from './suggestion.ts';
import { isInteger } from './values.ts';

interface Props {
  player: PlayerOf<typeof transactionLab>;
  /** The state that a press would follow. */
  lab: LabState;
  client: Client;
  key: string;
  value: string;
  onreplay: (isolation: Isolation) => void;
}
let {
  player,
  lab,
  client = $bindable(),
  key = $bindable(),
  value = $bindable(),
  onreplay,
}: Props = $props();

const VERBS = ['put', 'get', 'delete', 'scan', 'add'] as const;
const ENDINGS = ['Commit', 'Roll back'];

let root: HTMLElement;

const addend = $derived(value.trim().replace(/^\+/, '').replace('−', '-'));
const buttons: ActionButton<Operation>[] = $derived([
  ...VERBS.map((verb) => ({
    label: capitalize(verb),
    action: operationsOf(client)[verb](key, verb === 'add' ? addend : value),
  })),
  ...ENDINGS.map((label, index) => ({ ...endingsOf(lab, client)[index]!, label })),
]);
const suggested = $derived(suggest(lab, key, value));
const last = $derived(player.run.history.actions[player.begun.length - 1]);
/** A crash takes several sentences, which the suggested press must not skip. */
const isInCrash = $derived(
  player.state.operationCount < lab.operationCount && last?.do === 'commit' && last.crashesLeader,
);
// svelte-ignore state_referenced_locally (a lab keeps its player)
const lesson = new LessonButton(player, () => {
  if (!suggested) return 'Your turn: type any key';
  if (typeof suggested === 'string') return `Replay at ${suggested}`;
  const isRetry = latestOf(lab, suggested.client)?.status === 'aborted';
  return `${suggested.client}${isRetry ? ' retries' : ''}: ${operationText(suggested, keysOf(lab))}`;
});

const fieldOf = (index: number) => root.querySelectorAll<HTMLInputElement>('.control')[index];

function follow(): void {
  const next = suggested;
  if (!next) {
    fieldOf(0)?.focus();
    fieldOf(0)?.select();
  } else if (typeof next === 'string') onreplay(next);
  else {
    client = next.client;
    act(next);
  }
}

function act(operation: Operation): void {
  clearRefusal();
  if (operation.do === 'add' && !isInteger(dataOf(lab.versions).get(key) ?? '0'))
    refuse(0, 'This key holds text. Add to a key that holds an integer, or use Put.');
  else if (player.scenario.parse(operation)) player.act(operation);
  else if (Math.max(key.length, value.length) > TEXT_LENGTH_MAX)
    refuse(
      key.length > TEXT_LENGTH_MAX ? 0 : 1,
      `Shorten this text to ${TEXT_LENGTH_MAX} characters or fewer.`,
    );
  else if (operation.do === 'scan') refuse(0, 'Type a prefix, or an ascending range such as a..m.');
  else if (operation.do === 'add' && key) refuse(1, 'Type an integer to add, such as 5 or -1.');
  else refuse(0, 'Type a key.');
}

function refuse(field: number, message: string): void {
  fieldOf(field)?.setCustomValidity(message);
  fieldOf(field)?.reportValidity();
}

function clearRefusal(): void {
  for (const field of [0, 1]) fieldOf(field)?.setCustomValidity('');
}
</script>

<div
  class="controls ui-stack"
  data-client={client}
  inert={player.ended !== undefined}
  oninput={clearRefusal}
  bind:this={root}
>
  <button
    class="action"
    type="button"
    data-primary
    data-manual={suggested ? undefined : ''}
    data-submits={player.isAtPrompt ? '' : undefined}
    disabled={lesson.isDisabled || isInCrash}
    onclick={(event) => lesson.press(event, follow)}
  >
    <span class="ui-ellipsis" translate="no">{lesson.value}</span>
  </button>
  <div class="fields ui-row">
    <RadioRow
      label="Act as"
      options={CLIENTS.map((name) => [name, name])}
      value={client}
      onchoose={(name) => (client = name)}
    />
    <TextField label="Key" bind:value={key} />
    <TextField label="Value" bind:value />
  </div>
  <div class="operations" role="toolbar" aria-label="Operations">
    {#each buttons as { label, action, unavailable }, index (label)}
      <button
        class="action"
        type="button"
        tabindex={index === 0 ? 0 : -1}
        data-label={label}
        data-submits={action.do === 'put' ? '' : undefined}
        aria-disabled={unavailable !== undefined}
        title={unavailable}
        onclick={() => unavailable || act(action)}
        onkeydown={(event) => rove(event, root, 'row', '.operations button')}
      >
        <Prose text={label} />
      </button>
    {/each}
  </div>
</div>

<style>
.controls {
  flex: 1 1 100%;
}

.controls,
.controls > div {
  gap: 3px;
}

[inert] {
  opacity: 0.4;
}

.controls .action {
  justify-content: center;
  padding-inline: 2px;
  line-height: 1.1;
}

.operations {
  display: grid;
  grid-template-columns: repeat(8, minmax(0, 1fr));
}

.operations > .action {
  grid-column: span 2;
}

.operations > :nth-last-child(-n + 2) {
  grid-column: span 3;
}

.operations > .action:not([aria-disabled='true']) {
  border-color: var(--client);
}

.fields :global {
  .ui-field,
  input.control {
    --gap: var(--space-1);
    flex: 1 1 5rem;
    min-width: 0;
    font-family: var(--font-ui);
  }

  .radio-row label:has(:checked) {
    background: var(--client);
    box-shadow: none;
    color: var(--on-solid);
  }
}

@container figure (width <= 22rem) {
  .fields :global(.radio-row.radio-row) {
    flex-basis: 100%;
  }
}

@container figure (22rem < width < 30rem) {
  .fields :global(.radio-row.radio-row) {
    flex: none;
  }

  .fields :global(.ui-note) {
    display: none;
  }

  .operations {
    display: flex;
  }

  .operations > .action.action {
    min-width: var(--target);
    font-size: var(--text-label);
  }
}

@container figure (width > 38rem) {
  .controls {
    grid-template-columns: 4fr 5fr;
  }

  .operations {
    grid-column: 1 / -1;
    grid-template-columns: repeat(16, minmax(0, 1fr));
  }
}
</style>
