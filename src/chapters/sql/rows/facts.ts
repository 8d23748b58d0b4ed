// Measures, at build time, the numbers that the rows chapter quotes.

import { keysRead } from '../../../systems/sql/events.ts';
import { shopStatements } from '../../../systems/sql/shop.ts';
import { Trial } from '../../../systems/sql/trial.ts';

/** Returns the bytes written to change a field of a JSON document, and the keys read to search one. */
export function jsonCosts() {
  const trial = new Trial([
    ...shopStatements({ customers: 10, orders: 500 }),
    'ALTER TABLE orders ADD COLUMN details TEXT',
    "UPDATE orders SET details = json_object('coupon', 'C' || (id % 100), 'gift', 0)",
    `UPDATE orders SET details = json_set(details, '$.note', '${'x'.repeat(2000)}') WHERE id = 4`,
  ]);
  const { writes } = trial.run(
    "UPDATE orders SET details = json_set(details, '$.gift', 1) WHERE id = 4",
  );
  const search = () => trial.query("SELECT * FROM orders WHERE details ->> 'coupon' = 'C7'");
  const { result, reads } = search();
  trial.query("CREATE INDEX by_coupon ON orders ((details ->> 'coupon'))");
  const indexed = keysRead(search().reads);
  trial.store.close();
  return {
    writtenBytes: writes.reduce((sum, write) => sum + write.sizeBytes, 0),
    matches: result.rowCount,
    scanned: keysRead(reads),
    indexed,
  };
}
