// A database derived from TPC-H at scale factor 0.01. Keys, numbers, dates and flags follow the
// distributions of the specification. Free text is shorter, and comes from a small vocabulary.

import { Random } from '../../../engine/base/random.ts';

type Row = (number | string)[];

const [SUPPLIERS, PARTS, CUSTOMERS, ORDERS] = [100, 2_000, 1_500, 15_000];
const ROWS_PER_INSERT = 500;

const TABLES = `
  CREATE TABLE region (r_regionkey INTEGER PRIMARY KEY, r_name TEXT, r_comment TEXT);
  CREATE TABLE nation (n_nationkey INTEGER PRIMARY KEY, n_name TEXT, n_regionkey INT, n_comment TEXT);
  CREATE TABLE supplier (s_suppkey INTEGER PRIMARY KEY, s_name TEXT, s_address TEXT, s_nationkey INT, s_phone TEXT, s_acctbal REAL, s_comment TEXT);
  CREATE TABLE customer (c_custkey INTEGER PRIMARY KEY, c_name TEXT, c_address TEXT, c_nationkey INT, c_phone TEXT, c_acctbal REAL, c_comment TEXT, c_mktsegment TEXT);
  CREATE TABLE part (p_partkey INTEGER PRIMARY KEY, p_name TEXT, p_mfgr TEXT, p_brand TEXT, p_type TEXT, p_size INT, p_container TEXT, p_retailprice REAL, p_comment TEXT);
  CREATE TABLE partsupp (ps_partkey INT, ps_suppkey INT, ps_availqty INT, ps_supplycost REAL, ps_comment TEXT, PRIMARY KEY (ps_partkey, ps_suppkey));
  CREATE TABLE orders (o_orderkey INTEGER PRIMARY KEY, o_custkey INT, o_orderstatus TEXT, o_totalprice REAL, o_orderdate TEXT,
    o_orderpriority TEXT, o_clerk TEXT, o_shippriority INT, o_comment TEXT);
  CREATE TABLE lineitem (l_orderkey INT, l_linenumber INT, l_partkey INT, l_suppkey INT, l_quantity INT, l_extendedprice REAL, l_discount REAL,
    l_tax REAL, l_returnflag TEXT, l_linestatus TEXT, l_shipdate TEXT, l_commitdate TEXT, l_receiptdate TEXT, l_shipinstruct TEXT,
    l_shipmode TEXT, l_comment TEXT, PRIMARY KEY (l_orderkey, l_linenumber));
  CREATE VIEW revenue (supplier_no, total_revenue) AS SELECT l_suppkey, sum(l_extendedprice * (1 - l_discount))
    FROM lineitem WHERE l_shipdate >= '1996-01-01' AND l_shipdate < '1996-04-01' GROUP BY l_suppkey`;

/** An index for each foreign key that does not begin a primary key. */
const INDEXES = `
  CREATE INDEX nation_region ON nation (n_regionkey); CREATE INDEX supplier_nation ON supplier (s_nationkey);
  CREATE INDEX customer_nation ON customer (c_nationkey); CREATE INDEX partsupp_supplier ON partsupp (ps_suppkey);
  CREATE INDEX orders_customer ON orders (o_custkey); CREATE INDEX lineitem_supplier ON lineitem (l_suppkey);
  CREATE INDEX lineitem_part ON lineitem (l_partkey, l_suppkey)`;

const list = (text: string): string[] => text.split(',');
const REGIONS = list('AFRICA,AMERICA,ASIA,EUROPE,MIDDLE EAST');
const NATIONS = list(
  'ALGERIA,ARGENTINA,BRAZIL,CANADA,EGYPT,ETHIOPIA,FRANCE,GERMANY,INDIA,INDONESIA,IRAN,IRAQ,JAPAN,JORDAN,KENYA,MOROCCO,MOZAMBIQUE,PERU,CHINA,ROMANIA,SAUDI ARABIA,VIETNAM,RUSSIA,UNITED KINGDOM,UNITED STATES',
);
const REGION_OF_NATION = [...'0111403322442400012342331'].map(Number);
/** The queries name only two of the 92 colors. */
const COLORS = ['forest', 'green', ...Array.from({ length: 90 }, (_, at) => `color${at}`)];
const WORDS = ['special', 'requests', ...Array.from({ length: 38 }, (_, at) => `word${at}`)];
const TYPES = [
  'STANDARD,SMALL,MEDIUM,LARGE,ECONOMY,PROMO',
  'ANODIZED,BURNISHED,PLATED,POLISHED,BRUSHED',
  'TIN,NICKEL,BRASS,STEEL,COPPER',
].map(list);
const CONTAINERS = ['SM,LG,MED,JUMBO,WRAP', 'CASE,BOX,BAG,JAR,PKG,PACK,CAN,DRUM'].map(list);
const SEGMENTS = list('AUTOMOBILE,BUILDING,FURNITURE,MACHINERY,HOUSEHOLD');
const PRIORITIES = list('1-URGENT,2-HIGH,3-MEDIUM,4-NOT SPECIFIED,5-LOW');
const INSTRUCTIONS = list('DELIVER IN PERSON,COLLECT COD,NONE,TAKE BACK RETURN');
const MODES = list('REG AIR,AIR,RAIL,SHIP,TRUCK,MAIL,FOB');
const TODAY = '1995-06-17';
/** The day of the last order, 1998-08-02. */
const ORDER_DAY_MAX = 2405;

const dateOf = (day: number): string => new Date(Date.UTC(1992, 0, 1 + day)).toJSON().slice(0, 10);
const nameOf = (kind: string, key: number): string => `${kind}#${String(key).padStart(9, '0')}`;
const centsOf = (part: number): number => 90_000 + Math.floor(part / 10) + 100 * (part % 1000);
const times = <T>(count: number, item: (key: number) => T): T[] =>
  Array.from({ length: count }, (_, at) => item(at + 1));
const phrase = (random: Random, lists: string[][]): string =>
  lists.map((words) => random.pick(words)).join(' ');
const comment = (random: Random): string => phrase(random, Array(random.between(3, 9)).fill(WORDS));

/** Returns one of the four suppliers of a part. */
function supplierOf(part: number, choice: number): number {
  return ((part + choice * (SUPPLIERS / 4 + Math.floor((part - 1) / SUPPLIERS))) % SUPPLIERS) + 1;
}

function company(random: Random, kind: string, key: number): Row {
  const nation = random.below(NATIONS.length);
  const phone = `${nation + 10}-${random.between(100, 999)}-${random.between(100, 999)}-${random.between(1000, 9999)}`;
  const balance = random.between(-99_999, 999_999) / 100;
  return [key, nameOf(kind, key), comment(random), nation, phone, balance, comment(random)];
}

function part(random: Random, key: number): Row {
  const maker = random.between(1, 5);
  const name = phrase(random, Array(5).fill(COLORS));
  const brand = [`Manufacturer#${maker}`, `Brand#${maker}${random.between(1, 5)}`];
  const shape = [phrase(random, TYPES), random.between(1, 50), phrase(random, CONTAINERS)];
  return [key, name, ...brand, ...shape, centsOf(key) / 100, comment(random)];
}

function supply(random: Random, part: number, choice: number): Row {
  const stock = [random.between(1, 9999), random.between(100, 100_000) / 100];
  return [part, supplierOf(part, choice), ...stock, comment(random)];
}

/** Returns an order, and appends its lines to `lines`. */
function order(random: Random, number: number, lines: Row[]): Row {
  // Only 8 of every 32 keys are used, and every third customer has no orders.
  const key = 32 * (number >> 3) + (number % 8);
  const customer = 3 * random.below(CUSTOMERS / 3) + random.between(1, 2);
  const day = random.between(0, ORDER_DAY_MAX);
  let total = 0;
  const statuses = times(random.between(1, 7), (line) => {
    const [part, quantity] = [random.between(1, PARTS), random.between(1, 50)];
    const price = (quantity * centsOf(part)) / 100;
    const [discount, tax] = [random.between(0, 10) / 100, random.between(0, 8) / 100];
    const shipped = day + random.between(1, 121);
    const days = [shipped, day + random.between(30, 90), shipped + random.between(1, 30)];
    const dates = days.map(dateOf);
    const flag = dates[2]! <= TODAY ? random.pick(['R', 'A']) : 'N';
    const status = dates[0]! > TODAY ? 'O' : 'F';
    const keys = [key, line, part, supplierOf(part, random.below(4))];
    const texts = [random.pick(INSTRUCTIONS), random.pick(MODES), comment(random)];
    lines.push([...keys, quantity, price, discount, tax, flag, status, ...dates, ...texts]);
    total += price * (1 + tax) * (1 - discount);
    return status;
  });
  const status = new Set(statuses).size === 1 ? statuses[0]! : 'P';
  const handling = [random.pick(PRIORITIES), nameOf('Clerk', random.between(1, 10)), 0];
  return [key, customer, status, total.toFixed(2), dateOf(day), ...handling, comment(random)];
}

/** Returns the script that creates the database. It is the same on every call. */
export function generateScript(): string {
  // With this seed, every query has a result. At so small a scale, some often have none.
  const random = new Random(9);
  const lineitem: Row[] = [];
  const tables: Record<string, Row[]> = {
    region: REGIONS.map((name, key) => [key, name, comment(random)]),
    nation: NATIONS.map((name, key) => [key, name, REGION_OF_NATION[key]!, comment(random)]),
    supplier: times(SUPPLIERS, (key) => company(random, 'Supplier', key)),
    customer: times(CUSTOMERS, (key) => [
      ...company(random, 'Customer', key),
      random.pick(SEGMENTS),
    ]),
    part: times(PARTS, (key) => part(random, key)),
    partsupp: times(PARTS, (key) => times(4, (choice) => supply(random, key, choice - 1))).flat(),
    orders: times(ORDERS, (number) => order(random, number, lineitem)),
    lineitem,
  };
  const inserts = Object.entries(tables).flatMap(([name, rows]) =>
    times(Math.ceil(rows.length / ROWS_PER_INSERT), (batch) => {
      const some = rows.slice((batch - 1) * ROWS_PER_INSERT, batch * ROWS_PER_INSERT);
      const values = some.map((row) => `(${JSON.stringify(row).slice(1, -1)})`);
      return `INSERT INTO ${name} VALUES ${values.join().replaceAll('"', "'")}`;
    }),
  );
  return [TABLES, ...inserts, INDEXES].join(';\n');
}
