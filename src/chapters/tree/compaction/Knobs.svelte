<script lang="ts">
// Controls for the workload and for the options of both stores. A change reruns the history.
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { CHOICES, type ChoiceName, type compaction } from './scenario.ts';
import { WORKLOADS, type Workload } from './workload.ts';
import type { Setup, TreesAction } from './world.ts';

interface Props {
  player: PlayerOf<typeof compaction>;
  setup: Setup;
}
let { player, setup }: Props = $props();

const NAMES: Record<Workload, string> = {
  overwrite: 'random overwrites',
  sequential: 'sequential new keys',
  delete: 'puts and deletes',
};
const kib = (bytes: number) => `${bytes / 1024} KiB`;
const KNOBS: readonly { name: ChoiceName; label: string; show: (value: number) => string }[] = [
  { name: 'keys', label: 'Keys', show: String },
  { name: 'runs', label: 'Runs allowed', show: String },
  { name: 'fanout', label: 'Fanout', show: String },
  { name: 'levelBytes', label: 'Level 1', show: kib },
  { name: 'tableBytes', label: 'Tables', show: kib },
];

function change(part: Partial<Setup>): void {
  const { history } = player.run;
  const atEnd = player.cursor === player.length;
  const share = player.cursor / Math.max(player.length, 1);
  const actions = history.actions.map((action): TreesAction =>
    action.do === 'open' ? { ...action, ...part } : action,
  );
  player.replace({ ...history, actions }, 'change settings');
  player.seek(atEnd ? player.length : Math.round(share * player.length));
}

/** Adds the current value to the menu's choices, because a share link may contain other values. */
function offered(name: ChoiceName): readonly number[] {
  const value = setup[name];
  const choices: readonly number[] = CHOICES[name];
  return choices.includes(value) ? choices : [...choices, value].sort((a, b) => a - b);
}
</script>

<details>
  <summary>
    {NAMES[setup.workload]}, {setup.keys} keys, {setup.runs} runs allowed:
    <span>change settings</span>
  </summary>
  <div class="knobs">
    <label>
      <span>Writes</span>
      <select
        value={setup.workload}
        onchange={({ currentTarget }) => change({ workload: currentTarget.value as Workload })}
      >
        {#each WORKLOADS as workload (workload)}
          <option value={workload}>{NAMES[workload]}</option>
        {/each}
      </select>
    </label>
    {#each KNOBS as { name, label, show } (name)}
      <label>
        <span>{label}</span>
        <select
          value={setup[name]}
          onchange={({ currentTarget }) => change({ [name]: Number(currentTarget.value) })}
        >
          {#each offered(name) as value (value)}<option {value}>{show(value)}</option>{/each}
        </select>
      </label>
    {/each}
  </div>
</details>

<style>
summary {
  min-height: var(--target);
  align-content: center;
  font-size: var(--text-ui);
  cursor: pointer;
}

summary::first-letter {
  text-transform: uppercase;
}

summary span {
  text-decoration: underline;
}

.knobs {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2) var(--space-3);
}

label {
  display: flex;
  align-items: center;
  gap: var(--space-2);
  font-size: var(--text-label);
  color: var(--ink-soft);
}

select {
  min-height: var(--target);
  padding: 0 var(--space-1);
  background: var(--surface);
  border: var(--stroke) solid var(--line-strong);
  border-radius: var(--radius);
  font-family: var(--font-mono);
  color: var(--ink);
}

@container figure (width < 40rem) {
  .knobs {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
  }

  label {
    display: grid;
    gap: 0;
    min-width: 0;
  }

  select {
    width: 100%;
  }
}
</style>
