// The player of the page's first figure, shared with the prediction below it.

import { Player } from '../../../player/player.svelte.ts';
import { disk } from '../../shared/disk/scenario.ts';

export const openingPlayer = new Player(disk);
