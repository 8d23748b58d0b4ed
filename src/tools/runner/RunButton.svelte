<script lang="ts" module>
/** Two presses within this time are a double click. */
export const SAME_PRESS_MS = 400;
</script>

<script lang="ts">
// A Run/Stop toggle for a long operation. It is a single button, so it keeps the focus.
//
//     running          no     yes ............. no ........
//     label            Run    Run      Stop     Run     Run
//     a press          runs   nothing  stops    nothing runs
//                             └ 0.4 s ┘         └ 0.4 s ┘
//
// The delays keep a double click from undoing its first click, and a short run from flickering.
import Prose from '../../kit/ui/Prose.svelte';

interface Props {
  /** The label while idle. */
  label?: string;
  running: boolean;
  onrun: () => void;
  onstop: () => void;
}
let { label = 'Run', running, onrun, onstop }: Props = $props();

/** Follows `running` after a delay. */
let settled = $state(false);
const counts = $derived(settled === running);

$effect(() => {
  const now = running;
  const timer = setTimeout(() => (settled = now), SAME_PRESS_MS);
  return () => clearTimeout(timer);
});

function press(): void {
  if (counts) (running ? onstop : onrun)();
}

/** Ignores key repeat, so a held key counts as one press. */
function onkeydown(event: KeyboardEvent): void {
  if (event.repeat && event.key === 'Enter') event.preventDefault();
}
</script>

<button class="action" type="button" aria-disabled={!counts} onclick={press} {onkeydown}>
  <Prose text={running && settled ? 'Stop' : label} />
</button>

<style>
button {
  justify-content: center;
  min-inline-size: 5.25rem; /* fits the longer label, so adjacent elements do not move */
}
</style>
