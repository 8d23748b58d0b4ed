<script lang="ts">
// Figure: a server votes and loses power, with a reliable disk and with one that ignores fsync.
import PairFigure from '../../../kit/worlds/raft/PairFigure.svelte';
import { DISK_NAMES, forgetful } from './scenario.ts';
</script>

<PairFigure
  scenario={forgetful}
  names={DISK_NAMES}
  question="B votes and then loses power. Does it vote again?"
  watched
/>
