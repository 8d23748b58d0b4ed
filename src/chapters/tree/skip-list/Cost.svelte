<script lang="ts" module>
// The search cost figure, for skip lists too large to draw. It shows the number of nodes on each
// level and the comparisons that a search makes there.
import { prepare } from '../../../kit/play/history.ts';
import { cost, oddsText, total } from './cost-scenario.ts';

await prepare(cost);
</script>

<script lang="ts">
import Figure from '../../../kit/ui/Figure.svelte';
import { grouped } from '../../../kit/ui/format.ts';
import Sums from '../../../kit/ui/Sums.svelte';
import { COST_LEVELS } from './cost.ts';

const rows = Array.from({ length: COST_LEVELS }, (_, i) => COST_LEVELS - 1 - i);
const DOTS_MAX = 12;
</script>

<Figure
  scenario={cost}
  question="Where does a search in a large list spend its steps?"
  stageHeight="28rem"
  source={false}
>
  {#snippet stage(player)}
    {@const now = player.state}
    <b class="name">
      {now.keys > 0 ? `${grouped(now.keys)} keys, ${oddsText(now.odds)}` : 'No list yet'}
    </b>
    <table class="ui-table" data-part="levels">
      <thead>
        <tr>
          <th scope="col" class="number">level</th>
          <th scope="col" class="number">nodes</th>
          <th scope="col" style:width="70%">comparisons{now.key && ` to find ${now.key}`}</th>
        </tr>
      </thead>
      <tbody>
        {#each rows as level (level)}
          {@const nodes = now.levels[level]}
          {@const compared = now.compared[level] ?? 0}
          <tr>
            <td class="number">{level}</td>
            <td class="number">{nodes && grouped(nodes)}</td>
            <td>
              <span aria-hidden="true">
                {'●'.repeat(Math.min(compared, DOTS_MAX))}{compared > DOTS_MAX ? '…' : ''}
              </span>
              {compared || ''}
            </td>
          </tr>
        {/each}
      </tbody>
    </table>
    <div data-part="average">
      <Sums
        sums={{
          'this search': total(now.compared),
          [`average of ${now.searches}`]: (now.sum / (now.searches || 1)).toFixed(1),
        }}
      />
    </div>
  {/snippet}
</Figure>
