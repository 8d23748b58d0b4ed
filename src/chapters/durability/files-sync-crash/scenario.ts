// This chapter's figure is the shared disk, which the contributor guides also show.

export { disk } from '../../../systems/disk/scenario.ts';
