// The cues of the manifest chapter.

import { cutAt } from '../../../../src/chapters/tree/manifest/predictions.ts';
import { COMPACT, THREE_TABLES } from '../../../../src/chapters/tree/manifest/scenario.ts';

const LOST = { do: 'restart', survive: 'nothing' };

export default () =>
  [
    [...cutAt('directory.durable'), LOST, COMPACT],
    [...cutAt('manifest.edit'), LOST, { do: 'fill' }],
    [{ do: 'fill' }, { do: 'cut', after: 8 }, LOST, COMPACT],
    [{ do: 'scan' }, COMPACT, { do: 'end-scan' }],
    [...cutAt('file.append'), LOST],
    [...cutAt('file.append'), { do: 'restart', survive: 'everything' }],
  ].map((actions) => [...THREE_TABLES, ...actions]);
