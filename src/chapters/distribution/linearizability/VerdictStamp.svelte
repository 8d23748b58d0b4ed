<script lang="ts">
// A stamp that shows the checker's verdict on a history.

import type { Verdict } from '../../../kit/engine.ts';
import Stamp from '../../../systems/raft/draw/Stamp.svelte';

let { verdict }: { verdict: Verdict | undefined } = $props();

const STAMPS = { linearizable: 'right', 'not linearizable': 'wrong', unknown: 'open' } as const;
</script>

<!-- The stamps differ in their borders, so their height is reserved. -->
<div style:height="2rem">
  <Stamp
    verdict={verdict ? STAMPS[verdict.verdict] : 'open'}
    word={verdict?.verdict ?? 'no verdict yet'}
  />
</div>
