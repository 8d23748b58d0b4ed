<script lang="ts">
// Figure: a past bug in which a membership change can never commit.
import RaftFigure from '../../../systems/raft/draw/RaftFigure.svelte';
import { mistypedMember } from './mistyped-member.ts';
</script>

<RaftFigure scenario={mistypedMember} question="A and B are healthy. Why can’t they commit?" />
