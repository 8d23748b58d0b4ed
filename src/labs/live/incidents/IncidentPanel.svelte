<script lang="ts">
// The panel of an incident: the alert, the measurements, the remedies, the verdict and the hints.

import { onMount } from 'svelte';
import { progress } from '../../../kit/exercise/progress-store.svelte.ts';
import LiveButton from '../../../kit/ui/LiveButton.svelte';
import Prose from '../../../kit/ui/Prose.svelte';
import type { DatabaseAction } from '../../../systems/database/actions.ts';
import type { LiveRun } from '../run/live-run.ts';
import { driverOf, type Report } from './incident-driver.ts';
import type { Incident } from './incidents.ts';
import Servers from './Servers.svelte';
import Targets from './Targets.svelte';
import { type Verdict, verdictOf } from './verdict.ts';

interface Props {
  run: LiveRun;
  incident: Incident;
  act: (action: DatabaseAction) => void;
}
let { run, incident, act }: Props = $props();

const base = import.meta.env.BASE_URL.replace(/\/*$/, '/');

const id = $derived(`database/incident-${incident.name}`);
const kept = $derived(progress.of(id));
let report: Report | undefined = $state.raw();
let applied: readonly string[] = $state.raw([]);
let actionCount = $state(0);
let verdict: Verdict | undefined = $state.raw();
const isResolved = $derived(verdict?.outcome === 'resolved');
const mistakes = $derived(
  incident.remedies.filter((one) => applied.includes(one.id) && one.whyNot && !one.canHelp),
);

/** False until the reader acts, so that opening someone else's solution earns no credit. */
let hasActed = $state(false);
let seen: Pick<LiveRun, 'world' | 'history'> | undefined;
/** Identifies the situation that the displayed verdict describes. */
let judged = '';

onMount(() => progress.load());

// These are copied instead of derived, so that Svelte does not check the whole panel in each frame.
$effect.pre(() => {
  const { world, history, nowTicks } = run;
  ({ report, applied } = driverOf(world));
  actionCount = history.actions.findLastIndex(({ atTicks }) => atTicks <= nowTicks) + 1;
});

// A verdict keeps its measurements until the situation changes, so that it can be read.
$effect.pre(() => {
  if (report === undefined) return;
  const actions = run.history.actions.slice(0, actionCount);
  const latest = verdictOf(report, actions, incident.remedies);
  const situation = JSON.stringify([latest.title, actions.at(-1), report.cause, report.damage]);
  if (situation !== judged) verdict = latest;
  judged = situation;
});

$effect(() => {
  const { world, history } = run;
  const isNewAction = seen?.world === world && seen.history !== history;
  if (isNewAction && report && (report.cause || report.damage.length > 0)) hasActed = true;
  seen = { world, history };
});

$effect(() => {
  if (isResolved && hasActed && kept.solved === undefined) progress.attempt(id, true);
});

function onHint({ currentTarget }: Event, count: number): void {
  if ((currentTarget as HTMLDetailsElement).open) progress.openHints(id, count);
}
</script>

<div class="console ui-stack">
  <p class={['alert ui-panel', { cleared: isResolved }]}>
    <b>{isResolved ? 'Cleared' : 'Alert'}</b>
    <Prose text={incident.alert} />
  </p>
  {#if report}
    <Servers {report} />
    <Targets {report} targets={incident.targets} />
  {/if}
  <div class="remedies" role="group" aria-label="Remedies">
    {#each incident.remedies as { id: stage, label, isRepeatable } (stage)}
      {const isApplied = $derived(applied.includes(stage))}
      <LiveButton
        data-applied={isApplied}
        isAvailable={!isApplied || isRepeatable === true}
        onpress={() => act({ do: 'stage', stage })}
      >
        <Prose text={label} />
      </LiveButton>
    {/each}
  </div>
</div>
<p class="outcome ui-panel" data-outcome={verdict?.outcome} role="status">
  <b><Prose text={verdict?.title} /></b>
  <Prose text={verdict?.text} />
</p>
<div class="help">
  {#if isResolved}
    {#each incident.explanation as paragraph (paragraph)}<p><Prose text={paragraph} /></p>{/each}
    {#each mistakes as { label, whyNot } (label)}
      <p><b>“{label}” was not the fix.</b> <Prose text={whyNot} /></p>
    {/each}
    <p>Read more in <a href="{base}{incident.chapter.path}">{incident.chapter.title}</a>.</p>
  {:else}
    {#each incident.hints.slice(0, kept.hints + 1) as hint, index (hint)}
      <details class="hint" ontoggle={(event) => onHint(event, index + 1)}>
        <summary>Hint {index + 1} of {incident.hints.length}</summary>
        <p><Prose text={hint} /></p>
      </details>
    {/each}
  {/if}
  {#if kept.solved !== undefined && !hasActed}
    <p class="ui-note">You have solved this incident before.</p>
  {/if}
</div>

<style>
.console {
  --gap: 6px;
}

.alert,
.outcome {
  padding: var(--space-1) var(--space-2);
  border-left: 4px solid var(--edge, var(--line-strong));
  font-size: 0.875rem;
  line-height: 1.3;
}

.alert,
[data-outcome='failed'] {
  --edge: var(--wrong);
}

[data-outcome='mitigated'] {
  --edge: var(--c-current);
}

.cleared,
[data-outcome='resolved'] {
  --edge: var(--right);
}

/* The map below does not move when a verdict of the usual length appears. */
.outcome {
  min-height: calc(5lh + var(--space-2));
}

.outcome b {
  color: var(--edge, var(--ink));
}

/* The verdict stays on the screen while the reader works on the map below it. */
.outcome:not([data-outcome='open']) {
  position: sticky;
  z-index: 2;
  top: var(--sl-nav-height);
}

@container figure (width >= 48rem) {
  .outcome {
    min-height: calc(4lh + var(--space-2));
  }
}

:global(:is([data-alone], [data-full-screen])) .outcome.outcome {
  top: 0;
}

.remedies {
  display: grid;
  grid-template-columns: repeat(2, minmax(0, 1fr));
  gap: 6px;
}

.remedies :global(.action) {
  justify-content: center;
  padding: 2px 6px;
  font-size: var(--text-label);
  line-height: 1.2;
}

/* An applied remedy stays marked, so the reader can see what has been tried. */
.remedies :global([data-applied='true']) {
  box-shadow: inset 5px 0 var(--ink);
}

.help p {
  max-width: var(--measure);
  margin-bottom: var(--space-3);
}

a {
  font-weight: 600;
  color: var(--accent);
}
</style>
