// A shop on a simulated cluster, with an archive of its backup and of every commit since.
//
//     statement ──> cluster ──> change log ──> archive ──> restored copy
//                      ^                                        │
//                      └────────────── copy rows ───────────────┘
//
// Each event carries the whole view, which is read from the replicas' stores and from the copy.

import { encodeKey } from '../../../../engine/sql/storage/keys.ts';
import type { Table } from '../../../../engine/sql/storage/schema.ts';
import {
  type ArchiveWriter,
  BackupFiles,
  BackupWriter,
  BaseWriter,
  type Files,
  MemoryFiles,
  type Position,
  restoreUntil,
  runToEnd,
  Store,
} from '../../../kit/engine.ts';
import type { Context } from '../../../kit/play/scenario.ts';
import { bare } from '../../../systems/sql/events.ts';
import { literalsOf } from '../../../systems/sql/request-events.ts';
import { storedTable } from '../../../systems/sql/stored.ts';
import { Cluster, SERVERS } from './cluster.ts';
import {
  BACKUP_TIME,
  CREATE_ORDERS,
  type Day,
  insert,
  type Order,
  REPAIR_TIME,
  type Timed,
  valuesOf,
} from './days.ts';
import { changedIds, EMPTY_VIEW, missingFrom, ORDER_IDS, type ShopView } from './view.ts';

export type ShopAction =
  | { readonly do: 'mistake' }
  /** `until` is an index in the archive: 0 for the backup, 1 for the first commit. */
  | { readonly do: 'restore'; readonly until: number }
  /** Copies these orders from the restored copy, or else those that the cluster lacks. */
  | { readonly do: 'copy'; readonly ids?: readonly number[] };

type Happening = 'statement' | 'apply' | 'archive' | 'restore';

export type ShopEvent = {
  [H in Happening]: {
    readonly type: `shop.${H}`;
    readonly timeMs: number;
    readonly view: ShopView;
  };
}[Happening];

export class Shop {
  readonly #day: Day;
  readonly #trace: Context<ShopEvent>['trace'];
  readonly #cluster: Cluster;
  readonly #archive = new MemoryFiles();
  /** The position of each entry of the archive. */
  readonly #positions: Position[] = [];
  #writer!: ArchiveWriter;
  #table!: Table;
  #view = EMPTY_VIEW;

  constructor(day: Day, { seed, trace }: Context<ShopEvent>) {
    this.#day = day;
    this.#trace = trace;
    this.#cluster = new Cluster(seed);
  }

  /** Takes the backup, and runs the statements that precede the mistake. */
  *open(): Generator<void> {
    for (const text of [CREATE_ORDERS, insert(...this.#day.orders)])
      yield void this.#cluster.execute(text);
    this.#cluster.skipTo(BACKUP_TIME);
    const { data, position } = this.#cluster.startLog();
    const store = Store.open({ files: new MemoryFiles() });
    store.write(data);
    this.#table = storedTable(store, 'orders') as Table;
    this.#writer = startArchive(this.#archive, store, position);
    const orders = this.#ordersIn((key) => store.get(key));
    this.#view = { ...EMPTY_VIEW, replicas: this.#replicas() };
    this.#archived('backup', changedIds([], orders));
    for (const statement of this.#day.before) yield this.#run(statement);
  }

  *apply(action: ShopAction): Generator<void> {
    if (action.do === 'restore') this.#restore(action.until);
    else if (action.do === 'copy') this.#copyBack(action.ids);
    else if (this.#view.mistake === undefined) {
      this.#view = { ...this.#view, mistake: this.#view.log.length, copy: undefined };
      for (const statement of [this.#day.mistake, ...this.#day.after]) yield this.#run(statement);
      this.#restore(0);
    }
  }

  /** Runs a statement until every replica has applied it, and then archives its commit. */
  #run([time, text]: Timed): void {
    const [before = []] = this.#view.replicas;
    this.#cluster.skipTo(time);
    this.#emit('statement', { statement: [time, text] });
    this.#cluster.execute(text, () => {
      const replicas = this.#replicas();
      if (!isSame(replicas, this.#view.replicas)) this.#emit('apply', { replicas });
    });
    this.#writer.append(this.#cluster.commitsAfter(this.#writer.position));
    const verb = text.slice(0, text.indexOf(' ')).toLowerCase();
    this.#archived(verb, changedIds(before, this.#view.replicas[0] ?? []));
  }

  #archived(verb: string, ids: readonly number[]): void {
    const { position } = this.#writer;
    this.#positions.push(position);
    const time = new Date(position.timeMs).toISOString().slice(11, 16);
    this.#emit('archive', { log: [...this.#view.log, { time, verb, ids }] });
  }

  #restore(wanted: number): void {
    const until = Math.min(wanted, this.#positions.length - 1);
    const files = new MemoryFiles();
    runToEnd(restoreUntil(this.#archive, files, this.#positions[until]));
    const store = Store.open({ files });
    this.#emit('restore', { copy: { until, orders: this.#ordersIn((key) => store.get(key)) } });
    store.close();
  }

  #copyBack(chosen: readonly number[] | undefined): void {
    const ids = chosen ?? missingFrom(this.#view);
    const orders = this.#view.copy?.orders.filter(({ id }) => ids.includes(id)) ?? [];
    if (orders.length === 0 || this.#view.isRepaired) return;
    this.#view = { ...this.#view, isRepaired: true };
    const verb = chosen ? 'INSERT OR REPLACE' : 'INSERT';
    this.#run([REPAIR_TIME, `${verb} INTO orders VALUES ${valuesOf(orders)}`]);
  }

  #replicas(): Order[][] {
    return SERVERS.map((server) => this.#ordersIn((key) => this.#cluster.stored(server, key)));
  }

  #ordersIn(get: (key: Uint8Array) => Uint8Array | undefined): Order[] {
    return ORDER_IDS.flatMap((id) => {
      const row = get(encodeKey(this.#table.primaryKey, [BigInt(id)]));
      return row ? [{ id, status: bare(literalsOf(row).at(-1)) }] : [];
    });
  }

  #emit(happening: Happening, changes: Partial<ShopView>): void {
    this.#view = { ...this.#view, ...changes };
    this.#trace({ type: `shop.${happening}`, timeMs: this.#cluster.nowMs, view: this.#view });
  }
}

const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);

/** Writes a backup of `store`, which is at `position`, as the base of a new archive. */
function startArchive(files: Files, store: Store, position: Position): ArchiveWriter {
  const clock = { nowMs: () => position.timeMs };
  const base = new BaseWriter({ files, clock });
  const format = new BackupWriter();
  store.flush();
  const backup = new BackupFiles(store.pinTables(), clock);
  base.append(format.header(position.timeMs));
  for (const { name, sizeBytes } of backup.list) {
    base.append(format.file(name, sizeBytes));
    base.append(format.bytes(backup.read(name, 0, sizeBytes)));
  }
  base.append(format.trailer());
  backup.close();
  return base.finish(position);
}
