// This chapter's figure is the kit's disk, which the contributor guides also show.

export { disk } from '../../../systems/disk/scenario.ts';
