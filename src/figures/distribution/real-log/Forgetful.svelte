<script lang="ts">
import PairFigure from '../../shared/cluster/PairFigure.svelte';
import { DISK_NAMES, forgetful } from './scenario.ts';
</script>

<div style:--ring="20rem">
  <PairFigure
    scenario={forgetful}
    names={DISK_NAMES}
    question="B has voted and lost its power. Does it vote again?"
    watched
  />
</div>
