<script lang="ts">
// Figure: a past bug in which a leader with a hung disk blocks its clients.
import RaftFigure from '../../../systems/raft/draw/RaftFigure.svelte';
import { hangingDisk } from './hanging-disk.ts';
</script>

<RaftFigure
  scenario={hangingDisk}
  question="Two of three servers are healthy. Why does the client get no response?"
/>
