// Tests how the cluster map reuses the elements that draw messages.

import { expect, test } from 'vitest';
import { assignSprites, SPRITES_MAX } from '../../../../../src/systems/database/draw/sprites.ts';

const flightsOf = (...looks: string[]) => looks.map((look) => ({ look }));

test('a message reuses an idle element with the same appearance', () => {
  const before = assignSprites([], flightsOf('read', 'coin'));
  const flights = flightsOf('vote', 'coin');
  const after = assignSprites(before, flights);
  expect(after.map(({ flight }) => flight?.look)).toEqual([undefined, 'coin', 'vote']);
  expect(after[1]?.model).toBe(before[1]?.model);
  expect(after[1]?.flight).toBe(flights[1]);
});

test('every message is drawn once, and the number of elements is bounded', () => {
  let sprites = assignSprites([], flightsOf());
  for (let amount = 0; amount < 100; amount++) {
    const flights = flightsOf(`$${amount}`, `$${amount}`, `$${amount % 7}`, 'read');
    sprites = assignSprites(sprites, flights);
    const active = sprites.filter(({ flight }) => flight !== undefined);
    expect(active.map(({ flight }) => flights.indexOf(flight as never)).sort()).toEqual([
      0, 1, 2, 3,
    ]);
    expect(active.every(({ model, flight }) => model.look === flight?.look)).toBe(true);
  }
  expect(sprites).toHaveLength(SPRITES_MAX);
});
