// Answers to the exercise about selling tickets at READ COMMITTED. tests/advice/postgres-tickets
// checks that PostgreSQL gives the same verdicts.

import {
  SELL_SOLUTION,
  SELL_START,
} from '../../../../src/chapters/transactions/races/exercises/answers.ts';
import { harness } from '../../../../src/chapters/transactions/races/exercises/harness.ts';
import { answers, byCode } from './table.ts';

export const UNSUPPORTED = 'The model does not support';

const selling = (...lines: string[]) =>
  `async function sell(query, customer) {\n${lines.join('\n')}\n}`;
/** Returns code that runs a statement, whose only parameter can be the customer. */
const run = (sql: string) =>
  `(await query(${JSON.stringify(sql)}${sql.includes('$1') ? ', [customer]' : ''}))`;
const stopIf = (sql: string, test: string) => `if (${run(sql)}.${test}) return false;`;
const needRow = (sql: string) => stopIf(sql, 'rowCount === 0');
const readSeats = (
  clause = '',
) => `const { seats } = (await query('SELECT seats FROM shows WHERE id = 1 ${clause}')).rows[0];
  if (seats === 0) return false;`;
const OWN = 'FROM tickets WHERE customer = $1';
const checkTicket = (clause = '') => stopIf(`SELECT * ${OWN} ${clause}`, 'rowCount');
const WRITE_SEATS = "await query('UPDATE shows SET seats = $1 WHERE id = 1', [seats - 1]);";
const TAKE_SEAT =
  "if (!(await query('update shows set seats = seats - 1 where seats > 0 returning seats;')).rows[0]) return false;";
const TAKE_FIRST_SEAT = needRow(
  `UPDATE shows SET seats = seats - 1 WHERE seats > 0 AND NOT EXISTS (SELECT 1 ${OWN})`,
);
const INSERT = "await query('INSERT INTO tickets VALUES (?)', [customer]); return true;";
const UPSERT =
  "return (await query('INSERT INTO tickets VALUES ($1) ON CONFLICT (customer) DO NOTHING', [customer])).rowCount === 1;";

const lockingWith = (sql: string) =>
  selling(`${run(sql)};`, checkTicket(), readSeats(), WRITE_SEATS, INSERT);
const checkingWith = (sql: string, test: string) => selling(TAKE_SEAT, stopIf(sql, test), INSERT);
const updatingWith = (sql: string) => selling(needRow(sql), UPSERT);
const insertingWith = (sql: string) => selling(TAKE_SEAT, needRow(sql), 'return true;');
const catching = (test: string) =>
  selling(TAKE_SEAT, `try { ${INSERT} } catch (error) { if (${test}) return false; throw error; }`);
const unsupported = (answerWith: (sql: string) => string, ...statements: string[]) =>
  Object.fromEntries(statements.map((sql) => [sql, [answerWith(sql), UNSUPPORTED] as const]));

export const sellTickets = answers({
  id: 'races/sell-tickets',
  judge: byCode(harness),
  right: {
    'the solution': SELL_SOLUTION,
    'the show is locked first': selling(
      readSeats('FOR NO KEY UPDATE'),
      checkTicket(),
      WRITE_SEATS,
      INSERT,
    ),
    'a lock and an upsert': selling(readSeats('limit 1 for update;'), WRITE_SEATS, UPSERT),
    'the update is the lock': selling(TAKE_SEAT, checkTicket(), INSERT),
    'the unique violation is caught': catching("error.code === '23505'"),
    'the seats as a version, with retries': selling(
      `for (;;) { ${readSeats()}`,
      "const { rowCount } = await query('UPDATE shows SET seats = $2 WHERE seats = $1', [seats, seats - 1]);",
      `if (rowCount) ${UPSERT} }`,
    ),
  },
  wrong: {
    'the starting code': [SELL_START, 'After 2 sales, seats went from 5 to 4.'],
    'an atomic update without a condition': [
      selling(readSeats(), "await query('UPDATE shows SET seats = seats - 1');", UPSERT),
      '2 requests returned true instead of 1.',
    ],
    'a lock on the missing ticket': [
      selling(checkTicket('FOR UPDATE'), TAKE_SEAT, INSERT),
      'duplicate key',
    ],
    'a shared lock': [selling(readSeats('FOR SHARE'), WRITE_SEATS, UPSERT), 'deadlock'],
    'a version without retries': [
      selling(
        readSeats(),
        "if (!(await query('UPDATE shows SET seats = seats - 1 WHERE seats = $1', [seats])).rowCount) return false;",
        UPSERT,
      ),
      '1 request returned true instead of 2.',
    ],
    'a lock in a comment': [lockingWith('SELECT * FROM shows -- FOR UPDATE'), 'from 5 to 4'],
    'no ticket': [selling(TAKE_SEAT, 'return true;'), 'The tickets belong to no one'],
    'no result': [selling(TAKE_SEAT), 'Return true or false.'],
    'an endless loop': [selling("for (;;) await query('SELECT 1');"), 'still running'],
    'a subquery that PostgreSQL would not reread': [
      selling(TAKE_FIRST_SEAT, INSERT),
      'Use two statements',
    ],
    'an unsupported statement is caught': [
      selling(`try { ${run('LOCK TABLE shows')}; } catch { return false; }`, TAKE_SEAT, UPSERT),
      UNSUPPORTED,
    ],
    'arithmetic on two parameters': [
      selling(
        readSeats('FOR UPDATE'),
        "await query('UPDATE shows SET seats = $1 - $2', [seats, 1]);",
        UPSERT,
      ),
      UNSUPPORTED,
    ],
    'an unused parameter': [
      selling(
        readSeats('FOR UPDATE'),
        "await query('UPDATE shows SET seats = $2', [1, seats - 1]);",
        UPSERT,
      ),
      'one value for each',
    ],
    ...unsupported(
      lockingWith,
      'COMMIT',
      'SELECT * FROM shows LIMIT 0 FOR UPDATE',
      'SELECT * FROM shows LIMIT 1 OFFSET 1 FOR UPDATE',
      'SELECT count(*) FROM shows FOR UPDATE',
      'SELECT DISTINCT seats FROM shows FOR UPDATE',
      'SELECT * FROM shows /* /* */ FOR UPDATE',
      'SELECT * FROM shows FOR UPDATE OF shows',
      'SELECT * FROM shows FOR UPDATE SKIP LOCKED',
      'SELECT * FROM "Shows" FOR UPDATE',
      'SELECT pg_advisory_xact_lock(1)',
    ),
    ...unsupported(
      updatingWith,
      'UPDATE shows SET seats = seats - 1 WHERE seats',
      'UPDATE shows SET seats = seats - 1 WHERE id == 1 AND seats > 0',
      'UPDATE shows SET seats = seats - 1 WHERE id <> $1 AND seats > 0',
      'UPDATE shows SET seats = max(seats - 1, 0) WHERE seats > 0',
      'WITH s AS (UPDATE shows SET seats = seats - 1 WHERE seats > 0 RETURNING 1) TABLE s',
    ),
    ...unsupported(insertingWith, 'INSERT OR IGNORE INTO tickets VALUES ($1)'),
  },
});

/** Adds the answers that only the long tier runs. */
export const allAnswers = () =>
  answers({
    ...sellTickets,
    right: {
      ...sellTickets.right,
      'the violation is recognized by its message': catching('/duplicate key/.test(error.message)'),
      'a comment after the lock': lockingWith('SELECT 1 FROM shows FOR /* all */ UPDATE; -- wait'),
      'an alias and quoted names': lockingWith(
        'SELECT s.* FROM "shows" s WHERE s."id"=1 ORDER BY id FOR UPDATE',
      ),
      'an update that changes nothing': lockingWith('UPDATE shows SET seats = seats'),
      'a lock without WHERE blocks an update': selling(
        `if (customer === 'bob') { ${TAKE_SEAT} ${UPSERT} }`,
        `${run('SELECT * FROM shows FOR UPDATE')};`,
        readSeats(),
        WRITE_SEATS,
        UPSERT,
      ),
      'a count': checkingWith(`SELECT COUNT(*) ${OWN}`, 'rows[0].count > 0'),
      'a count with a quoted name': checkingWith(
        `SELECT count(1) AS "ownCount" ${OWN}`,
        'rows[0].ownCount > 0',
      ),
      'EXISTS as a column': checkingWith(
        `SELECT EXISTS (SELECT 1 ${OWN})`,
        'rows[0].exists === true',
      ),
      'a subquery in the update, after a lock': selling(
        readSeats('FOR UPDATE'),
        TAKE_FIRST_SEAT,
        INSERT,
      ),
      'a subquery in the insert, after a lock': insertingWith(
        `INSERT INTO tickets (customer) SELECT $1 WHERE NOT EXISTS (SELECT * ${OWN})`,
      ),
      'parentheses and arithmetic': updatingWith(
        'UPDATE shows SET seats = (seats-1) WHERE (id = 1) AND (seats - 1 >= 0)',
      ),
      'a negative count is rolled back': selling(
        stopIf('UPDATE shows SET seats = seats - 1 RETURNING seats AS left', 'rows[0].left < 0'),
        UPSERT,
      ),
      'a comparison as a column': selling(
        stopIf('SELECT seats > 0 AS free FROM shows FOR UPDATE', 'rows[0].free === false'),
        needRow('UPDATE shows AS s SET seats = s.seats - 1'),
        UPSERT,
      ),
      'both checks in one statement, after a lock': selling(
        needRow('UPDATE shows SET id = 1'),
        `const [{ seats, own }] = ${run(`SELECT seats, (SELECT count(*) ${OWN}) AS own FROM shows`)}.rows;`,
        'if (own || !seats) return false;',
        WRITE_SEATS,
        INSERT,
      ),
      'both statements are sent at once': selling(
        `const results = await Promise.all([
        query('UPDATE shows SET seats = seats - $1 WHERE id = $2 AND seats >= $1', [1, '1']),
        query("insert into tickets(customer)values('" + customer + "')on conflict do nothing"),
      ]);`,
        'return results.every(({ rowCount }) => rowCount === 1);',
      ),
      'the tickets are searched in JavaScript': checkingWith(
        'SELECT customer FROM tickets',
        'rows.some((row) => row.customer === customer)',
      ),
      'the ticket is deleted again': selling(
        needRow('INSERT INTO tickets VALUES ($1) ON CONFLICT DO NOTHING RETURNING *'),
        `if (${run('UPDATE shows SET seats = seats - 1 WHERE seats != 0')}.rowCount) return true;`,
        `${run(`DELETE ${OWN}`)}; return false;`,
      ),
    },
    wrong: {
      ...sellTickets.wrong,
      'a lock on another show': [
        lockingWith('SELECT * FROM shows WHERE id = 2 FOR UPDATE'),
        'from 5 to 4',
      ],
      'a lock on an empty table': [lockingWith('SELECT * FROM tickets FOR UPDATE'), 'from 5 to 4'],
      'a name that is folded to lowercase': [
        checkingWith(`SELECT count(*) AS ownCount ${OWN}`, 'rows[0].ownCount > 0'),
        'duplicate key',
      ],
      'a boolean is compared with 1': [
        checkingWith(`SELECT EXISTS (SELECT 1 ${OWN}) AS own`, 'rows[0].own === 1'),
        'duplicate key',
      ],
      'DO UPDATE counts the existing ticket': [
        insertingWith(
          'INSERT INTO tickets VALUES ($1) ON CONFLICT (customer) DO UPDATE SET customer = EXCLUDED.customer',
        ),
        '2 requests returned true instead of 1.',
      ],
      'a statement after the violation': [
        catching(run('UPDATE shows SET seats = seats + 1')),
        'transaction is aborted',
      ],
      'a lock after the read': [
        selling(
          readSeats(),
          needRow('SELECT id FROM shows WHERE seats > 0 FOR UPDATE'),
          WRITE_SEATS,
          UPSERT,
        ),
        'from 5 to 4',
      ],
      'the insert checks the seats without a lock': [
        selling(
          needRow(
            'INSERT INTO tickets SELECT $1 FROM shows WHERE seats > 0 ON CONFLICT DO NOTHING',
          ),
          needRow('UPDATE shows SET seats = seats - 1'),
          'return true;',
        ),
        '2 requests returned true instead of 1.',
      ],
      'the old ticket is replaced': [
        selling(`${run(`DELETE ${OWN}`)};`, TAKE_SEAT, UPSERT),
        '2 requests returned true',
      ],
    },
  });
