// The player of the page's first figure, shared with the prediction below it.

import { Player } from '../../../kit/play/player.svelte.ts';
import { disk } from '../../../kit/worlds/disk/scenario.ts';

const posedDisk: typeof disk = {
  ...disk,
  posed: () => [
    'Orders A and B were synced and are ',
    { concept: 'durable' },
    '. Orders C and D are only in the page cache, so they are ',
    { concept: 'volatile' },
    '.',
  ],
};

export const openingPlayer = new Player(posedDisk);
