<script lang="ts">
// The stage of the damage figure: the files of the database and of its checkpoint, with the
// problems found. Each database file has buttons that damage it.
import { rove } from '../../../kit/draw/roving.ts';
import type { Player } from '../../../kit/play/player.svelte.ts';
import type { DamageState } from './damage.ts';
import type { DamageAction, DamageEvent, DamageWorld } from './damage-world.ts';

let { player }: { player: Player<DamageWorld, DamageAction, DamageState, DamageEvent> } = $props();

/** The buttons of all files form one tab stop, and arrow keys move between them. */
let list: HTMLElement | undefined = $state.raw();
let stop = $state('');

const now = $derived(player.state);
const rows = $derived.by(() => {
  const names = new Set([...now.here.map(({ name }) => name), ...now.verified.keys()]);
  return [...names].sort().map((name) => ({
    name,
    size: now.here.find((file) => file.name === name)?.size,
    found: now.verified.get(name) ?? (now.here.some((file) => file.name === name) ? '' : 'missing'),
  }));
});
const there = $derived(now.here.map(({ name }) => name));
const stopAt = $derived(
  there.includes(stop.slice(stop.indexOf(' ') + 1)) ? stop : `rot ${there[0]}`,
);
const CONCEPTS: Record<string, string> = {
  damaged: 'corrupt',
  missing: 'lost',
  unused: 'volatile',
};
/** Marks a damaged file even before the database has detected the damage. */
const conceptOf = (name: string, found: string) =>
  CONCEPTS[found] ?? (now.damaged.includes(name) ? 'corrupt' : 'durable');
const reading = $derived(now.reading);
const all = $derived(
  reading ? reading.right + reading.older + reading.missing + reading.refused : 0,
);
const TOOLS = [
  ['rot', 'flip a bit', 'Flip a bit of'],
  ['delete', 'delete', 'Delete'],
] as const;
const PARTS = [
  ['right', 'correct'],
  ['older', 'stale'],
  ['missing', 'missing'],
  ['refused', 'failed'],
] as const;
</script>

<div class="stage">
  <div class="part" role="group" aria-label="The database">
    <p class="title">the database</p>
    <ul bind:this={list}>
      {#each rows as { name, size, found } (name)}
        <li data-file={name} data-found={found || undefined}>
          <span class="shape path" data-concept={conceptOf(name, found)}>{name}</span>
          <span class="size">{size === undefined ? 'no file' : `${size} B`}</span>
          <span class="found">{found || (now.damaged.includes(name) ? 'unnoticed' : '')}</span>
          <span class="tools">
            {#each TOOLS as [how, text, label] (how)}
              <button
                type="button"
                class="tool"
                disabled={size === undefined}
                aria-label="{label} {name}"
                tabindex={stopAt === `${how} ${name}` ? 0 : -1}
                onfocus={() => (stop = `${how} ${name}`)}
                onkeydown={(event) => rove(event, list, 'column')}
                onclick={() => player.act({ do: how, file: name })}
              >
                {text}
              </button>
            {/each}
          </span>
        </li>
      {:else}
        <li class="none">no files yet</li>
      {/each}
    </ul>
  </div>
  <div class="part" role="group" aria-label="The backup">
    <p class="title">the backup</p>
    <ul>
      {#each now.copy as { name, size } (name)}
        <li class="copied">
          <span class="shape path" data-concept="durable">{name}</span><span class="size">
            {size} B
          </span>
        </li>
      {:else}
        <li class="none">no files yet</li>
      {/each}
    </ul>
  </div>
  <dl class="read">
    {#each PARTS as [part, name] (part)}
      <div data-part={part}>
        <dt>{name}</dt>
        <dd>{reading ? `${reading[part]} of ${all}` : '–'}</dd>
      </div>
    {/each}
  </dl>
  <ul class="said" aria-label="Problems found">
    {#each now.problems as { message }, i (i)}<li>{message}</li>{/each}
    {#each now.repaired.filter((file) => file.state !== 'sound') as { name, state: found, read, lost } (name)}
      <li>
        {name}: {found}{found === 'salvaged'
          ? `, ${read} entries read, ${lost === undefined ? 'an unknown amount' : `${lost} block${lost === 1 ? '' : 's'}`} lost`
          : ''}
      </li>
    {/each}
  </ul>
</div>

<style>
.stage {
  display: grid;
  grid-template-columns: minmax(0, 3fr) minmax(0, 1.4fr);
  gap: var(--space-3) var(--space-6);
  align-content: start;
}

.title {
  margin: 0 0 var(--space-2);
  font-size: var(--text-label);
  font-weight: 600;
}

ul {
  margin: 0;
  padding: 0;
  list-style: none;
}

.part {
  min-height: 19rem;
}

.part li {
  display: grid;
  grid-template-columns: 8.5rem 4rem 5.5rem auto;
  justify-content: start;
  gap: var(--space-2);
  align-items: center;
  padding-block: 1px;
}

li.copied {
  grid-template-columns: 8.5rem 1fr;
}

.path {
  padding: 0 var(--space-2);
  font-family: var(--font-mono);
  font-size: var(--text-label);
  font-weight: 600;
  line-height: 1.6;
}

.size,
.found {
  font-family: var(--font-mono);
  font-size: var(--text-label);
  color: var(--ink-soft);
}

[data-found='damaged'] .found,
[data-found='missing'] .found {
  font-weight: 600;
  color: var(--c-corrupt);
}

.tools {
  display: flex;
  gap: var(--space-1);
}

.tool {
  min-height: 1.75rem;
  padding: 0 var(--space-2);
  background: none;
  border: 1px solid var(--line-strong);
  border-radius: var(--radius);
  font-size: var(--text-min);
  color: var(--ink);
  cursor: pointer;
}

.tool:hover {
  background: var(--accent-wash);
}

.tool:disabled {
  border-color: var(--line);
  color: var(--ink-soft);
  cursor: not-allowed;
}

@media (pointer: coarse) {
  .tool {
    min-height: var(--target);
  }
}

.none {
  display: block;
  font-size: var(--text-label);
  color: var(--ink-soft);
}

.read {
  grid-column: 1 / -1;
  display: grid;
  grid-template-columns: repeat(4, minmax(0, 1fr));
  gap: var(--space-2) var(--space-4);
  margin: 0;
}

.read div {
  padding-inline-start: var(--space-2);
  border-inline-start: 3px solid var(--line);
}

dt {
  font-size: var(--text-label);
  font-weight: 400;
  color: var(--ink-soft);
}

dd {
  margin: 0;
  font-family: var(--font-mono);
  font-weight: 600;
}

.said {
  grid-column: 1 / -1;
  min-height: 2.8em;
  font-size: var(--text-label);
  overflow-wrap: anywhere;
}

@container figure (width < 44rem) {
  .stage {
    grid-template-columns: minmax(0, 1fr);
  }

  .part {
    min-height: 0;
  }

  .part li {
    grid-template-columns: 8.5rem 1fr auto;
    justify-content: stretch;
  }

  .found {
    grid-column: 2;
    grid-row: 1;
    justify-self: end;
  }

  .tools {
    grid-column: 3;
  }

  .part li:not(.copied) .size {
    display: none;
  }

  .read {
    grid-template-columns: repeat(2, minmax(0, 1fr));
  }
}
</style>
