<script lang="ts">
// The lab's fields and buttons. They work during playback, so a reader never has to wait.
import type { Write } from '../../kit/page/carried-write.ts';
import Prose from '../../kit/ui/Prose.svelte';
import Switch from '../../kit/ui/Switch.svelte';
import { LessonButton } from '../../kit/ui/steady.svelte.ts';
import TextField from '../../kit/ui/TextField.svelte';
import { requestIn } from '../../systems/raft/moves.ts';
import { leadersOf } from '../../systems/raft/projection/state.ts';
import type { RaftPlayer } from './player.svelte.ts';
import { TEXT_LENGTH_MAX } from './scenario.ts';
import { isBasicAfter, suggest } from './suggestion.ts';

interface Props {
  player: RaftPlayer;
  key: string;
  value: string;
  /** The fields, without the characters that a link cannot carry. */
  write: Write;
  /** A swarm run chooses its own options and faults. */
  isSwarm: boolean;
}
let { player, key = $bindable(), value = $bindable(), write, isSwarm }: Props = $props();

let form: HTMLFormElement;

/** A press follows the action that is being narrated, instead of interrupting it. */
const isNarrating = $derived(player.playing && !player.clock.isRunning);
const position = $derived(isNarrating ? player.length : player.cursor);
const begunCount = $derived(
  player.run.spans.filter(({ first, end }) => first < position || end <= position).length,
);
const actions = $derived(player.run.history.actions.slice(0, begunCount));
const now = $derived(player.stateAt(position));
const suggested = $derived(isSwarm ? undefined : suggest(now, actions, write));
// svelte-ignore state_referenced_locally (a lab keeps its player)
const lesson = new LessonButton(
  player,
  () => suggested?.label ?? (player.clock.isRunning ? 'Stop the clock' : 'Keep it running'),
);
const isBasic = $derived(isBasicAfter(actions));

const act: RaftPlayer['act'] = (action) => {
  if (position !== player.cursor) player.seek(position);
  player.act(action);
};

function follow(): void {
  // The lesson stops the clock, or a cut-off leader could step down before the next press.
  const { isRunning } = player.clock;
  if (isRunning) player.clock.hold();
  if (suggested?.isRetry) player.repeatAfter(begunCount - 1, suggested.action);
  else if (suggested) act(suggested.action);
  else if (!isRunning) player.play();
}

function send(newValue?: string): void {
  const server = leadersOf(now)[0] ?? now.nodes.find(({ machine }) => machine === 'up');
  act(requestIn(now, server?.id ?? 1, write.key, newValue));
}

function onsubmit(event: SubmitEvent): void {
  event.preventDefault();
  // An on-screen keyboard would cover the drawing.
  if (matchMedia('(pointer: coarse)').matches)
    form.querySelector<HTMLElement>('input:focus')?.blur();
  send(write.value);
}
</script>

{#snippet button(label: string, area: string, onclick: (event: MouseEvent) => void)}
  <button
    class="action"
    type="button"
    data-label={label}
    data-primary={area === 'next' ? '' : undefined}
    data-manual={suggested ? undefined : ''}
    disabled={area === 'next' && lesson.isDisabled}
    style:grid-area={area}
    {onclick}
  >
    <span class="ui-ellipsis"><Prose text={label} /></span>
  </button>
{/snippet}

<form bind:this={form} inert={player.ended !== undefined} {onsubmit}>
  {@render button(lesson.value, 'next', (event) => lesson.press(event, follow))}
  <div class="fields ui-equal">
    <TextField label="Key" maxlength={TEXT_LENGTH_MAX} bind:value={key} />
    <TextField label="Value" maxlength={TEXT_LENGTH_MAX} bind:value />
  </div>
  <button class="action" data-label="Put" style:grid-area="put">Put</button>
  {@render button('Get', 'get', () => send())}
  {#if !isSwarm}
    <Switch
      label="Basic Raft"
      isOn={isBasic}
      onclick={() => act({ do: 'basic', isOn: !isBasic })}
    />
  {/if}
  {@render button('Next message', 'step', () => player.nextMessage())}
</form>

<style>
form {
  display: grid;
  flex: 1 1 100%;
  grid-template-areas:
    'next next next next'
    'text text text text'
    'put put get get'
    'switch switch step step';
  grid-auto-columns: minmax(0, 1fr);
  gap: var(--space-1);
}

/* Below the drawing, the controls have more width and less height. */
@container figure (width > 22rem) {
  form {
    grid-template-areas:
      'next next next next next next'
      'text text text text text text'
      'put get switch switch step step';
    gap: 3px;
  }
}

@container figure (width > 38rem) {
  form {
    grid-template-areas:
      'text text text text put get'
      'next next switch switch step step';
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

.fields :global(input.control) {
  flex: 1;
  font-family: var(--font-ui); /* fits more of a long key */
}
</style>
