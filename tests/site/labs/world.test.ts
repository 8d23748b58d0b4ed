import { describe, expect, test } from 'vitest';
import { ClusterConsole } from '../../../engine/console/cluster-console.ts';
import { isFailure, runSwarm } from '../../../engine/sim/run-swarm.ts';
import { SWARM_SCENARIOS } from '../../../engine/sim/scenarios.ts';
import { planSwarm } from '../../../engine/sim/swarm-world.ts';
import { checkRewind } from '../../../src/kit/play/check-scenario.ts';
import { run, scriptOf } from '../../../src/kit/play/history.ts';
import { decodeLink } from '../../../src/kit/play/link.ts';
import { figureOfLink } from '../../../src/kit/play/link-figure.ts';
import { clusterOfSize, OFFERED_SIZES, SIZES } from '../../../src/labs/world/scenario.ts';
import { swarmOf } from '../../../src/labs/world/swarm.ts';
import { SWARM_TITLES, swarmId } from '../../../src/labs/world/swarm-names.ts';

describe('a world of any size', () => {
  test.each(OFFERED_SIZES)('of %i servers rewinds', (size) => {
    checkRewind(clusterOfSize(size));
  });

  test.each(SIZES)('of %i servers: a link from the console opens the same run', (nodes) => {
    const cluster = new ClusterConsole({ nodes, seed: 11 }, 'https://example.org/');
    cluster.run(700);
    cluster.put('a', '1');
    cluster.crash(cluster.leader());
    cluster.run(500);
    cluster.step();
    if (nodes > 2) cluster.get('a');
    else expect(() => cluster.get('a')).toThrow('need a majority');
    if (nodes > 1) cluster.partition([1], [2]);
    cluster.run(300);
    cluster.heal();
    cluster.step();
    const { hash: fragment } = new URL(cluster.link());
    const world = clusterOfSize(nodes);
    expect(figureOfLink(fragment)).toBe(world.id);
    const opened = decodeLink(fragment, world);
    if (!opened.ok) throw new Error(opened.refusal.message);
    const again = run(world, opened.shared.history);
    expect(again.error).toBeUndefined();
    expect(again.entries).toHaveLength(opened.shared.cursor);
    expect(again.hash).toBe(cluster.hash);
  });
});

describe('a swarm run', () => {
  test.each([...SWARM_SCENARIOS.keys()])(
    '%s: the figure shows what the sweep runs',
    { tags: 'extended' },
    (name) => {
      const scenario = SWARM_SCENARIOS.get(name);
      const figure = swarmOf(swarmId(name));
      if (!scenario || !figure) throw new Error('no such scenario');
      const seed = 5;
      const told: string[] = [];
      const plan = planSwarm(seed, scenario);
      const { verdict } = runSwarm(scenario, plan, {
        onEntry: ({ event, timeTicks }) => {
          if (timeTicks < plan.healTicks) told.push(`${timeTicks} ${event.type}`);
        },
      });
      expect(isFailure(verdict)).toBe(false);
      const { entries, error } = run(figure, { ...scriptOf(figure), seed });
      // Some are longer than a page shows; their beginning is the same.
      expect([undefined, 'too many events']).toContain(error?.kind);
      const shown = entries
        .filter(({ timeTicks }) => timeTicks < plan.healTicks)
        .map(({ event, timeTicks }) => `${timeTicks} ${event.type}`);
      expect(shown).toEqual(error ? told.slice(0, shown.length) : told);
      expect(entries.some(({ event }) => 'name' in event && event.name === 'append')).toBe(true);
      expect(shown.length).toBeGreaterThan(1000);
    },
  );

  test('every scenario has a title', () => {
    expect([...SWARM_TITLES.keys()]).toEqual([...SWARM_SCENARIOS.keys()]);
  });

  test('an unknown name is rejected', () => {
    expect(swarmOf('swarm-raft-99')).toBeUndefined();
    expect(swarmOf('raft-5')).toBeUndefined();
  });
});
