<script lang="ts" module>
/** Two presses within this time are a double click. */
export const SAME_PRESS_MS = 400;
</script>

<script lang="ts">
// Starts something that may take long, and stops it. It is one button, so the focus stays where it is.
//
//     running          no     yes ............. no ........
//     what it says     Run    Run      Stop     Run     Run
//     a press          runs   nothing  stops    nothing runs
//                             └ 0.4 s ┘         └ 0.4 s ┘
//
// So a double click never undoes what its first half has done, and what is over at once doesn't flicker.
interface Props {
  /** What it says while nothing runs. */
  label?: string;
  running: boolean;
  onrun: () => void;
  onstop: () => void;
}
let { label = 'Run', running, onrun, onstop }: Props = $props();

/** Follows `running` a moment later. */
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

/** A key that is held down is one press. */
function onkeydown(event: KeyboardEvent): void {
  if (event.repeat && event.key === 'Enter') event.preventDefault();
}
</script>

<button class="action" type="button" aria-disabled={!counts} onclick={press} {onkeydown}>
  {running && settled ? 'Stop' : label}
</button>

<style>
  button {
    justify-content: center;
    min-inline-size: 5.25rem; /* of the longer word: what stands beside it keeps its place */
  }
</style>
