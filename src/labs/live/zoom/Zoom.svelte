<script lang="ts">
// Zooms into one server of a running cluster.
import type { Instant } from './instant.ts';
import Levels from './Levels.svelte';

interface Props {
  run: Instant;
  node: number;
  /** Any value that changes whenever the run's machine has moved. */
  revision: unknown;
  onclose: () => void;
}
let { run, node, revision, onclose }: Props = $props();
</script>

{#key node}<Levels {run} {revision} start={{ node }} {onclose} />{/key}
