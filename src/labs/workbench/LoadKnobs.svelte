<script lang="ts">
// The workload controls: presets, and a field for every setting.
import {
  KEY_ORDERS,
  type KeyOrder,
  KNOBS,
  type LoadSettings,
  OPERATIONS,
  type OperationName,
  PRESETS,
} from './load.ts';

interface Props {
  load: LoadSettings;
  /** Disables the fields until hydration, because earlier input would be lost. */
  disabled: boolean;
  onload: (load: LoadSettings) => void;
}
const { load, disabled, onload }: Props = $props();
const id = $props.id();

const NAMES: Record<OperationName, string> = {
  put: 'Puts',
  get: 'Gets',
  scan: 'Scans',
  delete: 'Deletes',
};
const ORDER_NAMES: Record<KeyOrder, string> = {
  uniform: 'uniform',
  zipfian: 'Zipfian (a few hot keys)',
  sequential: 'sequential',
};

const numberIn = (event: Event) => (event.currentTarget as HTMLInputElement).valueAsNumber;

function setShare(name: OperationName, event: Event): void {
  onload({ ...load, mix: { ...load.mix, [name]: numberIn(event) } });
}
</script>

<div class="presets" role="group" aria-label="Preset workloads">
  {#each PRESETS as { name, load: preset } (name)}
    <button class="action" type="button" onclick={() => onload({ ...load, ...preset })}>
      {name}
    </button>
  {/each}
</div>
<div class="knobs">
  <fieldset class="mix">
    <legend>Operation mix (weights)</legend>
    {#each OPERATIONS as name (name)}
      <label>
        {NAMES[name]}
        <input
          type="number"
          inputmode="numeric"
          min="0"
          max="1000"
          value={load.mix[name]}
          {disabled}
          onchange={(event) => setShare(name, event)}
        />
      </label>
    {/each}
  </fieldset>
  <label class="knob">
    <span>Key distribution</span>
    <select
      value={load.order}
      {disabled}
      onchange={(event) => onload({ ...load, order: event.currentTarget.value as KeyOrder })}
    >
      {#each KEY_ORDERS as order (order)}<option value={order}>{ORDER_NAMES[order]}</option>{/each}
    </select>
    <small>How clients choose keys.</small>
  </label>
  {#each KNOBS as { name, label, low, high, unit, doc } (name)}
    <label class="knob">
      <span>
        {label}{#if unit}<em>, {unit}</em>{/if}
      </span>
      <input
        type="number"
        inputmode="numeric"
        min={low}
        max={high}
        value={load[name]}
        {disabled}
        aria-describedby="{id}-{name}"
        onchange={(event) => onload({ ...load, [name]: numberIn(event) })}
      />
      <small id="{id}-{name}">
        {doc}
        {low.toLocaleString('en')} to {high.toLocaleString('en')}.
      </small>
    </label>
  {/each}
</div>

<style>
.presets {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2);
  margin-bottom: var(--space-3);
}

.knobs {
  display: grid;
  grid-template-columns: repeat(auto-fill, minmax(9rem, 1fr));
  gap: var(--space-3) var(--space-4);
}

.mix {
  display: grid;
  grid-column: span 2;
  grid-template-columns: repeat(4, minmax(0, 1fr));
  gap: var(--space-2);
  margin: 0;
  padding: 0;
  border: 0;
}

legend {
  padding: 0;
  font-weight: 600;
}

label {
  display: grid;
  align-content: start;
  font-size: var(--text-label);
}

.knob span {
  font-weight: 600;
}

em {
  font-style: normal;
  font-weight: 400;
  color: var(--ink-soft);
}

small {
  font-size: var(--text-min);
  color: var(--ink-soft);
}

:is(input, select) {
  box-sizing: border-box;
  width: 100%;
  min-width: 0;
  min-height: var(--target);
  padding: 0 var(--space-2);
  background: var(--ground);
  border: 0;
  border-bottom: var(--stroke) solid var(--ink);
  border-radius: 0;
  font-family: var(--font-mono);
  font-size: 1rem;
  color: var(--ink);
}

select {
  font-size: var(--text-label);
}
</style>
