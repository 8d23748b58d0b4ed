<script lang="ts">
// The three measurements that the judge uses, each with its target.
import type { Report } from './incident-driver.ts';
import { type Targets, TOTAL_BALANCE } from './judge.ts';

let { report, targets }: { report: Report; targets: Targets } = $props();

const tiles = $derived.by(() => {
  const { service, checks } = report;
  const total = service.totals.find((one) => one !== TOTAL_BALANCE) ?? service.totals[0];
  return [
    {
      name: 'Successes',
      value: `${service.throughput}/s`,
      target: `at least ${targets.throughput}/s`,
      isMet: checks.throughput,
    },
    {
      name: 'p95 latency',
      value: service.latencyMs === undefined ? 'none' : `${service.latencyMs} ms`,
      target: `at most ${targets.latencyMs} ms`,
      isMet: checks.latency,
    },
    {
      name: 'Audited total',
      value: total === undefined ? 'no result' : `$${total}`,
      target: `exactly $${TOTAL_BALANCE}`,
      isMet: checks.balance,
    },
  ];
});
</script>

<dl class="ui-equal">
  {#each tiles as { name, value, target, isMet } (name)}
    <div class={['ui-small', { missed: !isMet }]}>
      <dt>{name}</dt>
      <dd class="value">{value}</dd>
      <dd><span class="sr-only">{isMet ? 'Meets' : 'Misses'} the target of </span>{target}</dd>
    </div>
  {/each}
</dl>

<style>
dl {
  gap: 6px;
}

div {
  height: 3.5rem;
  padding-top: 1px;
  contain: strict;
  border: 2px solid var(--right);
  border-radius: var(--radius);
  line-height: 1.25;
  text-align: center;
  white-space: nowrap;
}

.value {
  font-size: 1rem;
  font-weight: 700;
  font-variant-numeric: tabular-nums;
  color: var(--right);
}

.missed {
  border: 2px dashed var(--wrong);
}

.missed .value {
  color: var(--wrong);
}
</style>
