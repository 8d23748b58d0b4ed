<script lang="ts">
// The text field, the values of its placeholders, Run and Stop, and the choice of connection.
import { untrack } from 'svelte';
import { counted } from '../../../kit/text/format.ts';
import RadioRow from '../../../kit/ui/RadioRow.svelte';
import type { Tables } from '../../../systems/sql/answer-schema.ts';
import SqlEditor from '../../../systems/sql/draw/editor/SqlEditor.svelte';
import { CONNECTIONS, TEXT_LENGTH_MAX } from '../actions.ts';
import type { Draft } from '../draft.svelte.ts';
import type { Session } from '../session.svelte.ts';
import { isInTransaction, type LabState } from '../state.ts';
import Panel from './Panel.svelte';
import Parameters from './Parameters.svelte';

interface Props {
  draft: Draft;
  lab: LabState;
  session: Session;
  tables: Tables;
  /** Whether Run is the reader's next step. */
  isPrimary: boolean;
  onrun: () => void;
  /** Set while an index is missing. It scrolls to the advice, which a narrow lab has out of view. */
  onadvice: (() => void) | undefined;
}
let { draft, lab, session, tables, isPrimary, onrun, onadvice }: Props = $props();

let form: HTMLFormElement;

const status = $derived.by(() => {
  const open = CONNECTIONS.filter((name) => isInTransaction(lab, name));
  const missingCount = draft.values.filter((value) => value === '').length;
  if (session.stopping) return 'Stopping…';
  if (session.progress && session.origin === 'editor') return session.progress.text;
  if (draft.isTooLong) return `The text is longer than ${counted(TEXT_LENGTH_MAX, 'character')}.`;
  if (missingCount > 0) return `Enter ${counted(missingCount, 'missing value')}.`;
  return open.length > 0 ? `Open transaction: ${open.join(' and ')}` : '';
});

const latest = $derived(lab.statements.at(-1));
/** An error's offset refers to its statement, which can be one of several in the editor. */
const error = $derived.by(() => {
  const failure = latest?.outcome?.failure;
  if (!latest || failure?.offset === undefined) return undefined;
  const start = untrack(() => draft.text).lastIndexOf(latest.text);
  return start < 0 ? undefined : { message: failure.message, offset: start + failure.offset };
});

function run(): void {
  if (!draft.isTooLong && form.reportValidity()) onrun();
}

function onkeydown(event: KeyboardEvent): void {
  const isInField = event.target instanceof HTMLInputElement;
  if (event.key !== 'Enter' || event.defaultPrevented) return;
  if (!(isInField || event.ctrlKey || event.metaKey)) return;
  event.preventDefault();
  run();
}
</script>

<Panel title="SQL" note={status} isUrgent={status !== ''} grows>
  <!-- The form has no submit button, which would reload the page before the scripts have loaded. -->
  <!-- svelte-ignore a11y_no_noninteractive_element_interactions (the keys come from its fields) -->
  <form bind:this={form} {onkeydown}>
    <SqlEditor
      label="SQL statement"
      placeholder="Type SQL, or paste lines from your ORM’s log"
      {tables}
      {error}
      onrun={run}
      bind:value={draft.text}
    />
    {#if draft.parameters.length > 0}<Parameters {draft} />{/if}
    <div class="ui-row">
      <button
        class="action"
        type="button"
        data-primary={isPrimary && !session.progress ? '' : undefined}
        disabled={draft.isTooLong}
        onclick={run}
      >
        Run
      </button>
      {#if onadvice && !session.progress}
        <button class="action jump" type="button" data-primary onclick={onadvice}>Advice</button>
      {/if}
      <button
        class="action stop"
        type="button"
        data-primary={session.progress ? '' : undefined}
        aria-disabled={!session.progress || session.stopping === 'asked'}
        onclick={() => session.stop()}
      >
        {session.stopping === 'overdue' ? 'Force stop' : 'Stop'}
      </button>
      <RadioRow
        label="Connection"
        options={CONNECTIONS.map((name) => [name, name] as const)}
        value={draft.connection}
        onchoose={(chosen) => (draft.connection = chosen)}
      />
    </div>
  </form>
</Panel>

<style>
form {
  display: flex;
  flex-direction: column;
  gap: var(--space-2);
  height: 100%;
}

.stop,
.jump {
  margin-inline-end: auto;
}

/* In a narrow lab, the button for the advice takes the place of Stop, which is idle. */
@container figure (width < 50rem) {
  .jump + .stop {
    display: none;
  }
}

@container figure (width >= 50rem) {
  .jump {
    display: none;
  }
}
</style>
