// The state that the chapter's drawing shows, and comparisons between its tables.

import type { Order, Timed } from './days.ts';

/** The backup, or a commit. */
export interface ArchiveEntry {
  readonly time: string;
  readonly verb: string;
  /** The orders that it changed. */
  readonly ids: readonly number[];
}

export interface ShopView {
  /** The latest statement. */
  readonly statement: Timed | undefined;
  readonly replicas: readonly (readonly Order[])[];
  readonly log: readonly ArchiveEntry[];
  /** The index of the mistake in `log`, once the reader has made it. */
  readonly mistake: number | undefined;
  readonly copy: { readonly until: number; readonly orders: readonly Order[] } | undefined;
  readonly isRepaired: boolean;
}

export const EMPTY_VIEW: ShopView = {
  statement: undefined,
  replicas: [],
  log: [],
  mistake: undefined,
  copy: undefined,
  isRepaired: false,
};

export const ORDER_IDS: readonly number[] = [1, 2, 3, 4, 5, 6, 7, 8];
/** The backup and six commits. */
export const ENTRIES_MAX = 7;

export const statusIn = (orders: readonly Order[], id: number): string | undefined =>
  orders.find((order) => order.id === id)?.status;

export function changedIds(before: readonly Order[], after: readonly Order[]): number[] {
  return ORDER_IDS.filter((id) => statusIn(before, id) !== statusIn(after, id));
}

/** Returns every order that has been placed so far. */
export function placedIds({ log, replicas }: ShopView): number[] {
  const ids = [...log.flatMap((entry) => entry.ids), ...replicas.flat().map(({ id }) => id)];
  return ORDER_IDS.filter((id) => ids.includes(id));
}

/** Returns the orders that have been placed, but are not among `orders`. */
export function lostFrom(view: ShopView, orders: readonly Order[] = []): number[] {
  return placedIds(view).filter((id) => !statusIn(orders, id));
}

/** Returns the orders that the restored copy has and the cluster lacks. */
export function missingFrom(view: ShopView): number[] {
  return lostFrom(view, view.replicas[0]).filter((id) => statusIn(view.copy?.orders ?? [], id));
}
