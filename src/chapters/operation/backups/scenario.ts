// Scenarios: recovery from a DELETE without a WHERE clause, and from one among valid changes.

import { integer, listOf, optional } from '../../../kit/play/action-schema.ts';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import {
  type ActionButton,
  defineScenario,
  type Scenario,
  type ScenarioDefinition,
} from '../../../kit/play/scenario.ts';
import { BUSY_DAY, type Day, PLAIN_DAY } from './days.ts';
import { narrateRecovery, narrateRepair, SHOP_EVENTS } from './story.ts';
import { EMPTY_VIEW, ENTRIES_MAX, missingFrom, ORDER_IDS, type ShopView } from './view.ts';
import { Shop, type ShopAction, type ShopEvent } from './world.ts';

type ShopScenario = Scenario<Shop, ShopAction, ShopView, ShopEvent>;
type Definition = ScenarioDefinition<Shop, ShopAction, ShopView, ShopEvent>;
export type ShopPlayer = PlayerOf<ShopScenario>;

export const MISTAKE: ShopAction = { do: 'mistake' };
export const COPY: ShopAction = { do: 'copy' };
export const restore = (until: number): ShopAction => ({ do: 'restore', until });
export const copy = (...ids: number[]): ShopAction => ({ do: 'copy', ids });

export const badDelete: ShopScenario = shopScenario(PLAIN_DAY, {
  id: 'bad-delete',
  prompt:
    'Three replicas hold every order. An archive has last night’s backup, and each commit since.',
  narrate: narrateRecovery,
  buttons: recoveryButtons,
});

export const repair: ShopScenario = shopScenario(BUSY_DAY, {
  id: 'repair-orders',
  script: [MISTAKE],
  prompt: 'Drag the marker, select orders in the restored copy, and copy them back.',
  narrate: narrateRepair,
  buttons: () => [],
});

/** Suggests the mistake, then the last good moment, and then the repair. */
function recoveryButtons(view: ShopView): ActionButton<ShopAction>[] {
  const { mistake, isRepaired } = view;
  const repaired = isRepaired ? 'The rows are copied. Drag the marker to try again.' : undefined;
  const unavailable =
    missingFrom(view).length > 0
      ? undefined
      : 'No restored copy has an order that the cluster lacks.';
  const copyBack = { action: COPY, unavailable: repaired ?? unavailable };
  if (mistake === undefined) return [{ action: MISTAKE, kind: 'fault' }, copyBack];
  const done =
    repaired ?? (view.copy?.until === mistake - 1 ? 'The copy is from that moment.' : undefined);
  const label = `Restore to ${view.log[mistake - 1]?.time}`;
  return [{ action: restore(mistake - 1), label, unavailable: done }, copyBack];
}

function shopScenario(day: Day, own: Partial<Definition> & { id: string }): ShopScenario {
  return defineScenario<Shop, ShopAction, ShopView, ShopEvent>({
    actions: {
      mistake: day.mistake[1],
      restore: { label: 'Restore', fields: { until: integer(0, ENTRIES_MAX - 1) } },
      copy: {
        label: 'Copy the rows back',
        fields: { ids: optional(listOf(integer(1, ORDER_IDS.length), ORDER_IDS.length)) },
      },
    },
    create: (context) => new Shop(day, context),
    setUp: (shop) => shop.open(),
    initial: EMPTY_VIEW,
    project: (_, { event }) => event.view,
    opening: 'The cluster is about to take its nightly backup.',
    events: SHOP_EVENTS,
    ...own,
  });
}
