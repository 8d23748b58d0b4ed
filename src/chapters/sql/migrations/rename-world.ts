// The world of the migration exercise: two application servers keep using the table `orders` while
// its column `total` is replaced by `amount`. After every step of the migration, each server updates
// an order that has not been updated before, and then the application reads all orders.

import { SqlConnection } from '../../../../engine/sql/drivers/store.ts';
import { Committer, FerrisError } from '../../../kit/engine.ts';
import { openDatabase } from '../../../systems/sql/recorded-connection.ts';
import { orderRows, shopStatements } from '../../../systems/sql/shop.ts';

/** In the order of the buttons, which is not the order of a solution. */
export const STEPS = ['read', 'backfill', 'first', 'add', 'stop', 'second'] as const;
export type Step = (typeof STEPS)[number];

export interface RenameAction {
  readonly do: Step;
}

const SHOP = { customers: 4, orders: 2 * STEPS.length };
const ADD_COLUMN = 'ALTER TABLE orders ADD COLUMN amount INTEGER';
const BACKFILL = 'UPDATE orders SET amount = total';

type Column = 'total' | 'amount';

/** The code that is deployed. */
export interface Release {
  /** The columns that each server writes. */
  readonly writes: readonly (readonly Column[])[];
  readonly reads: Column;
}

export interface OrderView {
  readonly id: number;
  /** The value that the application wrote last. */
  readonly expected: number;
  readonly total: number;
  /** Absent until the column exists. */
  readonly amount?: number | null;
}

export type RenameEvent = { readonly release: Release; readonly orders: readonly OrderView[] } & (
  | { readonly type: 'rename.begin' }
  | { readonly type: 'rename.step'; readonly step: Step }
  | { readonly type: 'rename.write'; readonly server: number; readonly id: number }
  /** `wrong` is the first order for which the application read an unexpected value. */
  | { readonly type: 'rename.read'; readonly wrong?: OrderView }
  | { readonly type: 'rename.error'; readonly statement: string; readonly message: string }
);

export const FIRST_RELEASE: Release = { writes: [['total'], ['total']], reads: 'total' };

export class RenameWorld {
  readonly #trace: (event: RenameEvent) => void;
  readonly #connection: SqlConnection;
  readonly #expected = orderRows(SHOP).map(([, , , , total]) => total);
  readonly #done = new Set<Step>();
  #release = FIRST_RELEASE;
  #writeCount = 0;
  #statement = '';
  #hasFailed = false;

  constructor(trace: (event: RenameEvent) => void) {
    const store = openDatabase(shopStatements(SHOP));
    this.#trace = trace;
    this.#connection = new SqlConnection(store, new Committer(store));
    trace({ type: 'rename.begin', ...this.#view() });
    this.#read();
  }

  /** Performs a step, followed by traffic. Does nothing for a repeated step or after a failure. */
  apply({ do: step }: RenameAction): void {
    if (this.#hasFailed || this.#done.has(step)) return;
    this.#done.add(step);
    try {
      this.#migrate(step);
      this.#trace({ type: 'rename.step', step, ...this.#view() });
      for (const server of this.#release.writes.keys()) this.#write(server);
      this.#read();
    } catch (error) {
      if (!(error instanceof FerrisError)) throw error;
      this.#hasFailed = true;
      const failure = { statement: this.#statement, message: error.message };
      this.#trace({ type: 'rename.error', ...failure, ...this.#view() });
    }
  }

  #migrate(step: Step): void {
    const { writes, reads } = this.#release;
    if (step === 'add') this.#run(ADD_COLUMN);
    else if (step === 'backfill') this.#run(BACKFILL);
    else if (step === 'read') this.#release = { writes, reads: 'amount' };
    else if (step === 'stop') this.#release = { writes: [['amount'], ['amount']], reads };
    else
      this.#release = { writes: writes.with(step === 'first' ? 0 : 1, ['total', 'amount']), reads };
  }

  #write(server: number): void {
    const id = ++this.#writeCount;
    const value = (this.#expected[id - 1] as number) - 5;
    const assignments = this.#release.writes[server]?.map((column) => `${column} = ${value}`);
    this.#run(`UPDATE orders SET ${assignments?.join(', ')} WHERE id = ${id}`);
    this.#expected[id - 1] = value;
    this.#trace({ type: 'rename.write', server, id, ...this.#view() });
  }

  #read(): void {
    const rows = this.#run(`SELECT ${this.#release.reads} FROM orders ORDER BY id`);
    const view = this.#view();
    const wrong = view.orders.find(({ expected }, place) => rows[place]?.[0] !== BigInt(expected));
    this.#hasFailed = wrong !== undefined;
    this.#trace({ type: 'rename.read', ...(wrong && { wrong }), ...view });
  }

  #run(statement: string) {
    this.#statement = statement;
    return this.#connection.run(statement).rows;
  }

  #view(): Pick<RenameEvent, 'release' | 'orders'> {
    const { rows } = this.#connection.run('SELECT * FROM orders ORDER BY id');
    const orders = rows.map(([id, , , , total, amount], place) => ({
      id: Number(id),
      expected: this.#expected[place] as number,
      total: Number(total),
      ...(amount !== undefined && { amount: amount === null ? null : Number(amount) }),
    }));
    return { release: this.#release, orders };
  }
}
