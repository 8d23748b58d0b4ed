<script lang="ts">
// A button that turns a setting on and off. In a grid, it takes the area named `switch`.
import Prose from './Prose.svelte';

interface Props {
  label: string;
  isOn: boolean;
  onclick: () => void;
}
let { label, isOn, onclick }: Props = $props();
</script>

<button class="action" type="button" role="switch" aria-checked={isOn} data-label={label} {onclick}>
  <Prose text={label} /><i></i>
</button>

<style>
button {
  grid-area: switch;
}

/* The switch is a track with a knob at one end. */
i {
  width: 1.9rem;
  height: 1.1rem;
  background: radial-gradient(circle, var(--surface) 0.4rem, transparent 0.44rem) 0 / 1.1rem
    no-repeat var(--line-strong);
  border-radius: 1rem;
}

[aria-checked='true'] i {
  background-color: var(--c-durable);
  background-position: 100%;
}
</style>
