<script lang="ts">
// The progress or the outcome of an edit, in a few sentences.
import { grouped, plural } from '../../../kit/text/format.ts';
import type { Editable } from '../protocol.ts';
import type { Report } from './editing.svelte.ts';

let { report, editable }: { report: Report | undefined; editable: Editable } = $props();

const FAULTS = { syntax: 'Syntax error', exception: 'Exception', 'endless loop': 'Endless loop' };
</script>

{#if !report}
  <b>You can change <code>{editable.symbol}</code></b>. The checkers then search for a run that
  fails.
{:else if report.kind === 'searching'}
  <b>Searching for a failure…</b>
  <span aria-hidden="true">{report.runs > 0 ? `${plural(report.runs, 'run')} so far.` : ''}</span>
{:else if report.kind === 'failure'}
  <b class="ui-bad">
    {report.runs > 0 ? `Run ${grouped(report.runs)} failed.` : 'This run fails.'}
  </b>
  {(report.failure.harm ?? report.failure.broken).sentence}
{:else if report.kind === 'error'}
  {const { kind, line, message } = $derived(report.error)}
  <b class="ui-bad">{FAULTS[kind]}{line === undefined ? '' : ` on line ${line + 1}`}.</b>
  {message}
{:else if report.kind === 'not loaded'}
  <b class="ui-bad">The edit did not run.</b> {report.message}
{:else if report.calls === 0}
  <b>Undecided.</b> In {plural(report.runs, 'run')}, nothing called
  <code>{editable.symbol}</code>, so the edit was not tested.
{:else}
  <b>No failure in {plural(report.runs, 'run')}.</b> Checked: {editable.checks}. This does not prove
  that the edit is correct.
{/if}
