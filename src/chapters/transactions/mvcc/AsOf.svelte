<script lang="ts">
// Figure: the versions that the engine returns to a reader, whose sequence number a slider selects.
import { EVENTS_MAX } from '../../../kit/play/history.ts';
import { Player } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import { asOf, pricesAt } from './as-of-scenario.ts';
import VersionGrid from './VersionGrid.svelte';
import { endOf, KEYS, misreadOf, VERSIONS_MAX, type Version } from './versions.ts';

const uid = $props.id();
const player = new Player(asOf);
const { versions, found, only, reader } = $derived(player.state);
const newest = $derived(versions.length);
const at = $derived(Math.min(reader, newest));
const isWrong = $derived(misreadOf(versions, found, only)?.at === at);

/** The progress of the two clients, if the latest action is their race. */
const clients = $derived.by(() => {
  const { history, spans } = player.run;
  const nth = spans.findLastIndex(({ first }) => first < player.cursor);
  if (history.actions[nth]?.do !== 'race') return undefined;
  const [read, first, second] = versions.slice(
    player.stateAt(spans[nth]!.first).versions.length - 1,
  );
  const hasAborted = player.cursor === spans[nth]!.end && player.step?.index !== 0;
  return [first, second].map(
    (write) =>
      `reads $${read?.value}${write ? `, writes $${write.value}` : hasAborted ? ', aborts' : ''}`,
  );
});

/** A scan does not return a delete, although that is the version that the reader sees. */
function isSeen(version: Version): boolean {
  if (version.value !== null) return found[at - 1]?.includes(version.sequence) ?? false;
  return !isWrong && version.sequence <= at && at < (endOf(versions, version) ?? at + 1);
}

/** Replaces the previous move, so that a drag adds only one action to the run. */
function moveReader(to: number): void {
  const { history, spans } = player.run;
  const actions = history.actions.filter((_, nth) => (spans[nth]?.first ?? 0) < player.cursor);
  if (actions.at(-1)?.do === 'read') actions.pop();
  actions.push({ do: 'read', at: to });
  player.replace({ ...history, actions }, `Read at ${to}`, EVENTS_MAX);
}
</script>

<Figure {player} question="What does a reader see while prices change?">
  {#snippet stage()}
    <div style:--columns={VERSIONS_MAX} style:--newest={newest}>
      <label for="{uid}-as-of">
        The reader started after write <b>{at}</b>{only && `, and scans only ${only}`}.
        <span class="hint">Drag it.</span>
      </label>
      <input
        id="{uid}-as-of"
        type="range"
        min={Math.min(1, newest)}
        max={newest}
        value={at}
        disabled={newest === 0}
        onkeydown={(event) => event.stopPropagation()}
        oninput={({ currentTarget }) => moveReader(Number(currentTarget.value))}
      />
    </div>
    <VersionGrid
      {versions}
      keys={KEYS}
      columns={VERSIONS_MAX}
      columnsShown={at > 0 ? [{ at, label: clients ? '2 clients' : 'reader' }] : []}
      isSolid={isSeen}
    />
    <div class="results" data-part="results" data-bare>
      {#if clients}
        <p><span class="ui-note">First client</span> {clients[0]}</p>
        <p><span class="ui-note">Second client</span> {clients[1]}</p>
      {:else}
        <p>
          <span class="ui-note">This reader sees</span>
          <output for="{uid}-as-of" class={{ wrong: isWrong }}>{pricesAt(player.state, at)}</output>
        </p>
        <p><span class="ui-note">A new reader sees</span> {pricesAt(player.state, newest)}</p>
      {/if}
    </div>
  {/snippet}
</Figure>

<style>
/* Centers the slider's knob over the column of the selected version. */
input {
  --knob: 16px;
  --step: calc((100% - 2.25rem) / var(--columns));
  display: block;
  width: calc(var(--step) * max(var(--newest) - 1, 0) + var(--knob));
  min-height: var(--target);
  margin: 0 0 0 calc(2.25rem + var(--step) / 2 - var(--knob) / 2);
}

.results {
  margin-top: var(--space-2);
}

:global(.still) .hint {
  display: none;
}

.ui-note {
  display: inline-block;
  width: 7.25rem;
}

output {
  font-weight: 600;
  color: var(--x-committed);
}

.wrong {
  padding: 2px var(--space-2);
  color: var(--on-solid);
  background: var(--c-corrupt);
  border-radius: var(--radius);
}
</style>
