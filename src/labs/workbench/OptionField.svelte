<script lang="ts">
// The control for one option: a choice, or a number with a unit and step buttons. If the engine
// rejects a value, the error appears below the control, which reverts to the current value.
import type { ChoiceOption, NumberOption } from './options.ts';
import { stepped } from './options.ts';
import { editableBytes, parseBytes } from './sizes.ts';

interface Props {
  control: NumberOption | ChoiceOption;
  /** The current value. */
  text: string;
  /** @returns an error message if the value is rejected */
  onset: (text: string) => Promise<string | undefined>;
}
const { control, text, onset }: Props = $props();
const id = $props.id();

let fault: string | undefined = $state();

const isBytes = $derived(control.kind === 'bytes');
const shown = (value: number) =>
  isBytes ? editableBytes(value) : value.toLocaleString('en', { useGrouping: false });
const written = $derived(control.kind === 'choice' ? text : shown(Number(text)));

async function set(next: string): Promise<void> {
  fault = await onset(next);
}

async function type(field: HTMLInputElement): Promise<void> {
  const value = isBytes ? parseBytes(field.value) : Number(field.value.trim() || Number.NaN);
  if (Number.isNaN(value))
    fault = `“${field.value}” is not a ${isBytes ? 'size such as 4 MiB' : 'number'}.`;
  else await set(String(value));
  field.value = written;
}

function step(up: boolean): void {
  if (control.kind !== 'choice') void set(String(stepped(control, Number(text), up)));
}
</script>

<div class="option" data-option={control.name}>
  <label for="{id}-field">{control.label}</label>
  <div class="field">
    {#if control.kind === 'choice'}
      <select
        id="{id}-field"
        value={text}
        aria-describedby="{id}-doc"
        onchange={(event) => set(event.currentTarget.value)}
      >
        {#each control.choices as { value, label } (value)}<option {value}>{label}</option>{/each}
      </select>
    {:else}
      <button
        type="button"
        aria-label="{control.label}: {isBytes ? 'halve' : 'decrease'}"
        onclick={() => step(false)}
      >
        −
      </button>
      <input
        id="{id}-field"
        type="text"
        autocomplete="off"
        spellcheck="false"
        inputmode={isBytes ? 'text' : 'numeric'}
        value={written}
        aria-describedby="{id}-doc"
        aria-invalid={fault !== undefined}
        onchange={(event) => type(event.currentTarget)}
      />
      <button
        type="button"
        aria-label="{control.label}: {isBytes ? 'double' : 'increase'}"
        onclick={() => step(true)}
      >
        +
      </button>
    {/if}
  </div>
  <p id="{id}-doc">
    {control.doc}
    {#if control.kind === 'choice'}
      <span>
        Default {control.choices.find(({ value }) => value === control.byDefault)?.label}.
      </span>
    {:else}
      <span>
        Default {shown(control.byDefault)}, from {shown(control.low)} to {shown(
          control.high,
        )}{isBytes ? '' : ` ${control.unit}`}.
      </span>
    {/if}
  </p>
  <p class="fault" role="alert">{fault ?? ''}</p>
</div>

<style>
.option {
  font-size: var(--text-label);
}

label {
  font-size: var(--text-ui);
  font-weight: 600;
}

.field {
  display: flex;
  border-bottom: var(--stroke) solid var(--ink);
  background: var(--ground);
}

:is(input, select) {
  flex: 1 1 0;
  min-width: 0;
  min-height: var(--target);
  padding: 0 var(--space-2);
  background: none;
  border: 0;
  border-radius: 0;
  font-family: var(--font-mono);
  font-size: 1rem;
  color: var(--ink);
}

select {
  background: var(--ground);
  font-size: var(--text-ui);
}

input {
  text-align: center;
}

button {
  flex: none;
  width: var(--target);
  min-height: var(--target);
  padding: 0;
  background: none;
  border: 0;
  font-family: var(--font-mono);
  font-size: 1.125rem;
  color: var(--ink);
  cursor: pointer;
}

button:hover {
  background: var(--ink);
  color: var(--ground);
}

p {
  margin: var(--space-1) 0 0;
  color: var(--ink-soft);
  line-height: 1.35;
}

p span {
  display: block;
}

.fault {
  font-weight: 600;
  color: var(--wrong);
  overflow-wrap: anywhere;
}
</style>
