<script lang="ts">
import ClusterFigure from '../../shared/cluster/ClusterFigure.svelte';
import { mistypedMember } from './mistyped-member.ts';
</script>

<ClusterFigure scenario={mistypedMember} question="A and B are well. Why can’t they go on?" />
