<script lang="ts">
// A field for a key, with a button for each operation on it. It follows a figure's suggested button,
// and has a separate row on a phone.
import type { AnyPlayer } from '../play/player.svelte.ts';
import Prose from './Prose.svelte';
import { Steady } from './steady.svelte.ts';
import { TypedValue } from './typed-value.svelte.ts';

interface Props {
  player: AnyPlayer;
  /** The handler of each button, by its label. Enter presses the first. */
  verbs: Readonly<Record<string, (key: string) => void>>;
  /** The number of buttons that appear while the field is empty. */
  idleVerbs?: number;
  /** The browser refuses to submit a longer key, and states the limit. */
  maxlength: number;
  /** Set if the figure can draw any character, and not only printable ASCII. */
  acceptsUnicode?: boolean;
  /** The key that the figure shows, which the field offers until the reader types. */
  key?: string | undefined;
}
let { player, verbs, idleVerbs = 1, maxlength, acceptsUnicode, key = '' }: Props = $props();

// svelte-ignore state_referenced_locally (a figure keeps its player)
const shown = new Steady(player, () => key);
// svelte-ignore state_referenced_locally (as above)
const typed = new TypedValue(player, () => shown.value);
const labels = $derived(Object.keys(verbs).slice(0, typed.value === '' ? idleVerbs : undefined));

function onsubmit(event: SubmitEvent): void {
  event.preventDefault();
  verbs[event.submitter?.dataset['label'] ?? '']?.(typed.value.trim());
}
</script>

<form class="key-actions ui-row" style:--verbs={Object.keys(verbs).length} {onsubmit}>
  <input
    class="control control-mono"
    aria-label="Any key"
    placeholder="Any key"
    required
    pattern={`(?! *$)${acceptsUnicode ? '.' : '[ -~]'}{1,${maxlength}}`}
    title="Up to {maxlength} {acceptsUnicode ? '' : 'ASCII '}characters"
    autocomplete="off"
    autocapitalize="off"
    autocorrect="off"
    spellcheck="false"
    bind:value={typed.value}
    onfocus={({ currentTarget }) => currentTarget.select()}
  />
  {#each labels as label (label)}
    <button class="action" data-label={label}><Prose text={label} /></button>
  {/each}
</form>

<style>
form {
  flex: 1 1 12rem;
  flex-wrap: nowrap;
  max-width: max(17rem, var(--verbs) * 7rem);
}

input.control {
  flex: 1 1 100%;
  width: 0;
  font-size: 1rem;
}

input::placeholder {
  color: var(--ink-soft);
}

/* The field stays in place when the suggestion changes. */
:global(.action:has(+ .key-actions)) {
  justify-content: center;
  min-width: 10rem;
}

@container figure (width < 36rem) {
  form {
    flex-basis: 100%;
    order: 1;
    max-width: none;
  }

  /* The other controls share one row, so that the height stays the same when one of them joins. */
  :global(.figure-actions:has(> .key-actions) > :not(form)) {
    flex: 1 1 0;
    min-width: 0;
    line-height: 1.1;
  }
}
</style>
