// The tree of a figure's histories. An action in the past starts a new branch and keeps the old
// one.
//
//     script    ────●────●────●────●
//                        └──✕──●            power cut at 17
//                              └──●──●      put b = 2 at 23
//
// The tree is immutable: every function returns a new one. An action at the end of a branch
// discards nothing, so it extends that branch instead of starting another.

import { actionsAt, type History, isCut, type Run } from './history.ts';
import type { AnyAction, AnyEvent, Cut } from './scenario.ts';

/** Beyond this many branches, the oldest unused one is dropped. */
export const BRANCHES_MAX = 24;

export interface Branch<A extends AnyAction> {
  readonly id: number;
  /** The branch that this one forked from, or -1 for the root. */
  readonly parent: number;
  /** Cursor position of the fork, or 0 for the root. */
  readonly forkedAt: number;
  readonly name: string;
  readonly history: History<A>;
  /** Cursor position when the reader last left this branch. */
  readonly cursor: number;
  /** The reader's own branch, if a link has set it aside and the reader has not acted since. */
  readonly asideId?: number | undefined;
}

export interface Branches<A extends AnyAction> {
  readonly list: readonly Branch<A>[];
  readonly currentId: number;
}

/** Creates a tree with a single branch. */
export function rootBranch<A extends AnyAction>(
  history: History<A>,
  name: string,
  cursor = 0,
): Branches<A> {
  const branch = { id: 0, parent: -1, forkedAt: 0, name, history, cursor };
  return { list: [branch], currentId: 0 };
}

export function currentBranch<A extends AnyAction>(branches: Branches<A>): Branch<A> {
  return branches.list.find(({ id }) => id === branches.currentId) as Branch<A>;
}

/** The scenario methods needed to fork: labeling an action and cutting one short. */
interface ForkHooks<A> {
  label(action: A): string;
  shorten?(action: A, events: number): A | undefined;
}

/** Applies `action` at `cursor` of the current branch. `run` must be that branch's run. */
export function fork<A extends AnyAction, E extends AnyEvent>(
  branches: Branches<A>,
  run: Run<A, E>,
  cursor: number,
  action: A,
  verbs: ForkHooks<A>,
): Branches<A> {
  const from = currentBranch(branches);
  const actions = actionsAt(run, cursor, action, verbs.shorten);
  const history = { ...from.history, actions };
  if (extendsWhole(run, actions))
    return replace(branches, { ...from, history, cursor, asideId: undefined });
  return addBranch(branches, history, nameOf(actions, cursor, verbs), cursor);
}

/** Leaves the current branch at `cursor`, for a new one with this history. */
export function addBranch<A extends AnyAction>(
  branches: Branches<A>,
  history: History<A>,
  name: string,
  cursor: number,
  asideId?: number,
): Branches<A> {
  const from = currentBranch(branches);
  const id = Math.max(...branches.list.map((branch) => branch.id)) + 1;
  const branch = { id, parent: from.id, forkedAt: cursor, name, history, cursor, asideId };
  const kept = replace(branches, { ...from, cursor }).list;
  return { list: trim([...kept, branch], from.id), currentId: id };
}

/** Like `fork`, but stays on the branch. Used to interrupt an action that is still playing. */
export function continueBranch<A extends AnyAction, E extends AnyEvent>(
  branches: Branches<A>,
  run: Run<A, E>,
  cursor: number,
  action: A,
  shorten?: (action: A, events: number) => A | undefined,
): Branches<A> {
  return withActions(branches, actionsAt(run, cursor, action, shorten), cursor);
}

/** Replaces the actions of the current branch. */
export function withActions<A extends AnyAction>(
  branches: Branches<A>,
  actions: readonly A[],
  cursor: number,
): Branches<A> {
  const from = currentBranch(branches);
  return replace(branches, { ...from, history: { ...from.history, actions }, cursor });
}

/** Returns a branch name such as `Cut the power at 17`, plus any action that it interrupted. */
function nameOf<A extends AnyAction>(
  actions: readonly A[],
  cursor: number,
  { label }: ForkHooks<A>,
): string {
  const last = actions.at(-1) as A;
  const cutShort = isCut(last) && (last as Cut).after !== undefined ? actions.at(-2) : undefined;
  return `${label(last)} at ${cursor}${cutShort ? `, during “${label(cutShort)}”` : ''}`;
}

const CUE_NAME = 'from the text';

/**
 * Switches to a new branch for a cue. All cues share one branch, so it replaces that of the `last`
 * cue, unless the reader has extended that one and thereby made it their own.
 */
export function cueBranch<A extends AnyAction>(
  branches: Branches<A>,
  history: History<A>,
  last: History<A> | undefined,
  { label, script }: { readonly script: readonly A[] } & ForkHooks<A>,
): Branches<A> {
  const renamed = (branch: Branch<A>): Branch<A> => {
    const { actions } = branch.history;
    const isExtended =
      branch.name === CUE_NAME || (branch.name === 'script' && actions.length > script.length);
    return isExtended ? { ...branch, name: `your run: ${label(actions.at(-1) as A)}` } : branch;
  };
  const kept = branches.list.filter((branch) => branch.history !== last).map(renamed);
  const id = Math.max(...branches.list.map((branch) => branch.id)) + 1;
  const added = { id, parent: -1, forkedAt: 0, name: CUE_NAME, history, cursor: 0 };
  return { list: [...kept, added], currentId: id };
}

/** Switches to another branch, saving the cursor position on the current one. */
export function switchTo<A extends AnyAction>(
  branches: Branches<A>,
  id: number,
  cursor: number,
): Branches<A> {
  if (!branches.list.some((branch) => branch.id === id)) return branches;
  const left = replace(branches, { ...currentBranch(branches), cursor });
  return { ...left, currentId: id };
}

/** Reports whether the new actions are all the old ones, unshortened, plus one more. */
function extendsWhole<A extends AnyAction, E extends AnyEvent>(
  run: Run<A, E>,
  actions: readonly A[],
): boolean {
  const old = run.history.actions.length;
  const added = actions.at(-1) as A & { after?: number };
  const isWhole = actions.length === old + 1 && actions[old - 1] === run.history.actions[old - 1];
  return isWhole && !(added.do === 'cut' && added.after !== undefined);
}

function replace<A extends AnyAction>(branches: Branches<A>, branch: Branch<A>): Branches<A> {
  return { ...branches, list: branches.list.map((old) => (old.id === branch.id ? branch : old)) };
}

/** Keeps the root, the branch just left and the newest branches. */
function trim<A extends AnyAction>(list: Branch<A>[], leftId: number): Branch<A>[] {
  if (list.length <= BRANCHES_MAX) return list;
  const oldest = list.find(({ id }) => id !== 0 && id !== leftId);
  return list.filter((branch) => branch !== oldest);
}
