// Seven design decisions that every database makes, and the choices of several products. Each
// choice comes from the product's documentation, and assumes default settings.

export const DECISIONS = [
  {
    id: 'log',
    question: 'When is a write answered?',
    options: { synced: 'after its log is synced', later: 'before that' },
  },
  {
    id: 'tree',
    question: 'How does a server keep its keys?',
    options: { lsm: 'LSM tree', btree: 'B-tree', hash: 'hash table in memory' },
  },
  {
    id: 'files',
    question: 'Where do the files live?',
    options: { program: 'with your program', server: 'on a server' },
  },
  {
    id: 'copies',
    question: 'How are writes replicated?',
    options: {
      first: 'several have it, then the answer',
      later: 'copies follow later',
      none: 'not at all',
    },
  },
  {
    id: 'cut',
    question: 'How are keys spread over servers?',
    options: { ranges: 'in ranges', hashes: 'by hash', whole: 'not at all' },
  },
  {
    id: 'isolation',
    question: 'How are transactions isolated?',
    options: { serializable: 'serializable', committed: 'read committed', rows: 'row by row' },
  },
  {
    id: 'language',
    question: 'What does it understand?',
    options: { keys: 'keys and values', sql: 'SQL, or nearly' },
  },
] as const;

export type Decision = (typeof DECISIONS)[number];
export type DecisionId = Decision['id'];
type OptionsOf<Id extends DecisionId> = keyof Extract<Decision, { id: Id }>['options'];
export type Choices = { readonly [Id in DecisionId]: OptionsOf<Id> };

export interface Product {
  readonly name: string;
  readonly choices: Choices;
  readonly docs: readonly (readonly [title: string, address: string])[];
}

function product(name: string, choices: string, ...docs: Product['docs']): Product {
  const options = choices.split(' ');
  const made = Object.fromEntries(DECISIONS.map(({ id }, index) => [id, options[index]]));
  return { name, choices: made as unknown as Choices, docs };
}

export const FERRIS = product('FerrisDB', 'synced lsm program first ranges serializable keys');

export const PRODUCTS: readonly Product[] = [
  product(
    'FoundationDB',
    'synced btree server first ranges serializable keys',
    ['Architecture', 'https://apple.github.io/foundationdb/architecture.html'],
    ['Features', 'https://apple.github.io/foundationdb/features.html'],
  ),
  product('CockroachDB', 'synced lsm server first ranges serializable sql', [
    'Design',
    'https://github.com/cockroachdb/cockroach/blob/master/docs/design.md',
  ]),
  product(
    'etcd',
    'synced btree server first whole serializable keys',
    ['Data model', 'https://etcd.io/docs/latest/learning/data_model/'],
    ['API guarantees', 'https://etcd.io/docs/latest/learning/api_guarantees/'],
  ),
  product(
    'PostgreSQL',
    'synced btree server later whole committed sql',
    ['Transaction Isolation', 'https://www.postgresql.org/docs/current/transaction-iso.html'],
    ['Log-Shipping Standby Servers', 'https://www.postgresql.org/docs/current/warm-standby.html'],
  ),
  product(
    'SQLite',
    'synced btree program none whole serializable sql',
    ['Isolation', 'https://www.sqlite.org/isolation.html'],
    ['Appropriate Uses', 'https://www.sqlite.org/whentouse.html'],
  ),
  product('RocksDB', 'later lsm program none whole rows keys', [
    'Basic Operations',
    'https://github.com/facebook/rocksdb/wiki/Basic-Operations',
  ]),
  product(
    'Redis Cluster',
    'later hash server later hashes serializable keys',
    ['Persistence', 'https://redis.io/docs/latest/operate/oss_and_stack/management/persistence/'],
    ['Cluster', 'https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/'],
  ),
  product(
    'Cassandra',
    'later lsm server later hashes rows sql',
    [
      'Storage Engine',
      'https://cassandra.apache.org/doc/latest/cassandra/architecture/storage-engine.html',
    ],
    ['Overview', 'https://cassandra.apache.org/doc/latest/cassandra/architecture/overview.html'],
  ),
];

/** Returns the decisions in which two designs differ. */
export function differing(a: Choices, b: Choices): Decision[] {
  return DECISIONS.filter(({ id }) => a[id] !== b[id]);
}

/** Returns all products, most similar first. */
export function nearest(choices: Choices): { product: Product; differs: Decision[] }[] {
  return [FERRIS, ...PRODUCTS]
    .map((one) => ({ product: one, differs: differing(choices, one.choices) }))
    .sort((a, b) => a.differs.length - b.differs.length);
}

export function optionText({ options }: Decision, option: string): string {
  return (options as Readonly<Record<string, string>>)[option] ?? '';
}
