// The sandbox's side of a `CodeEngine`. It loads one scenario, with the reader's edit if there is
// one, and passes the page's calls to judge.ts, replay.ts and search.ts.

import { progressPoster, serveCalls } from '../../kit/page/worker-calls.ts';
import type { History } from '../../kit/play/history.ts';
import { type AnyAction, type AnyScenario, scenariosIn } from '../../kit/play/scenario.ts';
import type { AnyTrial } from '../../kit/play/trial.ts';
import type { instrumentEdit } from './instrument.ts';
import { judge, type Subject, scenarioOf } from './judge.ts';
import { callCountOf, guard, replacements } from './probes.ts';
import {
  type CallRequest,
  type Editable,
  type EditError,
  EditRejected,
  type Verdict,
} from './protocol.ts';
import { replay } from './replay.ts';
import { search } from './search.ts';

const SEARCH_MS_MAX = 8_000;

/** Chooses a scenario and an edit. Modules are named as in the build's index. */
export interface Setup {
  readonly id: string;
  /** The modules that export the scenario and its trial. */
  readonly modules: readonly string[];
  readonly edit?: EditSetup;
}

interface EditSetup {
  /** The module that exports `instrumentEdit`. */
  readonly compiler: string;
  /** The source of the function's file. */
  readonly file: string;
  readonly original: Editable;
  readonly text: string;
}

/** The number of runs of a search so far, or undefined for a mere sign of life. */
export type Progress = number | undefined;

interface ReplayRequest {
  readonly history: History<AnyAction>;
  readonly requests: readonly CallRequest[];
}

interface SearchRequest {
  readonly history: History<AnyAction>;
  readonly runsMax: number | undefined;
}

type Load = (module: string) => object;

export type SessionCalls = ReturnType<typeof callsOf>;

export function serve(setup: Setup, load: Load): void {
  serveCalls(callsOf(setup, load));
}

/** The scenario is loaded by the first call, so that the watchdog covers its loading too. */
function callsOf(setup: Setup, load: Load) {
  let loaded: Subject | undefined;
  const subject = (): Subject => {
    loaded ??= loadSubject(setup, load);
    return loaded;
  };
  return {
    open(): EditError | undefined {
      try {
        subject();
        return undefined;
      } catch (thrown) {
        if (!setup.edit) throw thrown;
        if (thrown instanceof EditRejected) return thrown.fault;
        return guard.fault ?? guard.blame((thrown as Error)?.message ?? String(thrown));
      }
    },
    run: (history: History<AnyAction>) => judge(subject(), history),
    replay: ({ history, requests }: ReplayRequest) =>
      replay(scenarioOf(subject(), history), history, requests),
    search: (request: SearchRequest) => searchWithinLimit(subject(), request),
  };
}

function loadSubject({ id, modules, edit }: Setup, load: Load): Subject {
  if (edit) installEdit(edit, load);
  const exported: readonly { trial?: AnyTrial }[] = modules.map(load);
  const scenarios = scenariosIn(exported.flatMap(Object.values).flat());
  return {
    scenario: scenarios.find((scenario) => scenario.id === id) as AnyScenario,
    trial: exported.find((module) => module.trial)?.trial,
    isEdited: edit !== undefined,
  };
}

/** Makes the edited module replace the original when a scenario imports it. */
function installEdit({ compiler, file, original, text }: EditSetup, load: Load): void {
  const compile = (load(compiler) as { instrumentEdit: typeof instrumentEdit }).instrumentEdit;
  const factory = compile(file, original, text);
  if (typeof factory !== 'string') throw new EditRejected(factory);
  replacements.set(original.path, new Function(`'use strict'; return ${factory}`)());
}

function searchWithinLimit(subject: Subject, { history, runsMax }: SearchRequest): Verdict {
  const { scenario, trial } = subject;
  if (!trial) throw new Error(`scenario ${scenario.id} has no trial`);
  const post = progressPoster<Progress>();
  const endMs = performance.now() + SEARCH_MS_MAX;
  const callsBefore = callCountOf(trial.editable);
  let runs = 0;
  const verdict = search(trial, history, {
    runOnce(candidate) {
      runs++;
      post(undefined);
      return judge(subject, candidate);
    },
    isOutOfTime: () => (runsMax === undefined ? performance.now() > endMs : runs >= runsMax),
    onprogress: post,
  });
  const calls = callCountOf(trial.editable) - callsBefore;
  return verdict.kind === 'nothing found' ? { ...verdict, calls } : verdict;
}
