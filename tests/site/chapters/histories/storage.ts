// Every operation of the storage lab, and power cuts inside a put, a flush and a compaction.

import { run, scriptOf } from '../../../../src/kit/play/history.ts';
import { storageLab } from '../../../../src/systems/store/lsm/scenario.ts';
import type { LsmAction } from '../../../../src/systems/store/lsm/world.ts';

const put = (key: string): LsmAction => ({ do: 'put', key, value: 'red' });
const get = (key: string): LsmAction => ({ do: 'get', key });
const FLUSH: LsmAction = { do: 'flush' };
const COMPACT: LsmAction = { do: 'compact' };
const MANY: LsmAction = { do: 'many' };
const RESTART: LsmAction = { do: 'restart' };

/** Cuts the power at every event of an action that follows the script. */
function cutsIn(action: LsmAction): LsmAction[][] {
  const actions = [...storageLab.script, action];
  const { first, end } = run(storageLab, { ...scriptOf(storageLab), actions }).spans.at(-1)!;
  return Array.from({ length: end - first }, (_, nth) => [
    action,
    { do: 'cut', after: nth + 1 },
    RESTART,
  ]);
}

export default function histories(): LsmAction[][] {
  const presses: LsmAction[][] = [
    [...['yak', 'fox', 'cat', 'zebu'].map(get), ...['fox', 'cat', 'dog', 'eel', 'elk'].map(put)],
    [{ do: 'delete', key: 'fox' }, get('fox'), FLUSH, get('fox'), get('owl'), COMPACT],
    [{ do: 'scan', key: 'bee' }, { do: 'scan', key: 'ram' }, RESTART],
    [FLUSH, FLUSH, { do: 'delete', key: 'zebu' }, FLUSH],
    [{ do: 'sync', isOn: false }, put('cat'), { do: 'cut' }, get('cat'), RESTART, COMPACT],
    [put('Maria'), FLUSH, { do: 'delete', key: 'Maria' }, COMPACT, { do: 'cut' }, RESTART, COMPACT],
    [MANY, MANY, MANY, get('fox'), COMPACT],
    ...[put('cat'), FLUSH, COMPACT].flatMap(cutsIn),
  ];
  return presses.map((actions) => [...storageLab.script, ...actions]);
}
