// Lists the scenarios of two labs and of all chapters. A chapter's needs no registration: it is
// an export of `scenario.ts` or `*-scenario.ts`, in the directory that has its page's path.

import { type AnyScenario, scenariosIn } from '../kit/play/scenario.ts';
import { transactionLab } from '../labs/transactions/scenario.ts';
import { storageLab } from '../systems/store/lsm/scenario.ts';

export interface PageScenario {
  /** The page's path relative to the base, such as `tree/memtable`. */
  readonly page: string;
  readonly scenario: AnyScenario;
}

const modules = import.meta.glob<object>('../chapters/**/{,*-}scenario.ts', { eager: true });

export const scenarios: readonly PageScenario[] = [
  ...Object.entries(modules).flatMap(([path, module]) => {
    const page = path.split('/').slice(2, 4).join('/');
    return scenariosIn(module).map((scenario) => ({ page, scenario }));
  }),
  { page: 'lab/storage', scenario: storageLab },
  { page: 'lab/transactions', scenario: transactionLab },
];
