// The maintenance commands: repair, compact and stats.

import type { Database } from '../engine/api/database.ts';
import { repair } from '../engine/api/repair.ts';
import type { Session } from './session.ts';
import { counted, report, tell, write } from './terminal.ts';

interface ReportOptions {
  readonly json?: boolean;
}

export async function repairFiles(
  session: Session,
  options: ReportOptions & { readonly force?: boolean },
): Promise<void> {
  const found = await repair(await session.files(), { force: options.force });
  if (!options.json)
    for (const { name, state, read, lost } of found.files)
      if (state !== 'sound')
        tell(`${name}: ${state}, ${read} read, ${lost ?? 'an unknown number'} lost`);
  const lost = found.manifest === 'lost' ? 'the manifest is' : 'the entries listed above are';
  const ending = found.whole
    ? 'nothing is known to be lost'
    : `${lost} lost, so deleted keys and older values may have reappeared`;
  await report(options, found, `${counted(found.entries, 'entry', 'entries')}; ${ending}`);
}

export async function compact(session: Session, options: ReportOptions): Promise<void> {
  await session.reading();
  const database = await session.writing();
  const before = await tableBytes(database);
  await database.compact();
  const after = await tableBytes(database);
  const sentence = `${counted(after, 'byte')} in tables; ${counted(before, 'byte')} before`;
  await report(options, { before, after }, sentence);
}

export async function stats(session: Session, options: ReportOptions): Promise<void> {
  const database = await session.reading();
  const held = await database.properties();
  if (options.json) return report(options, held, '');
  for (const { level, tables, bytes, entries } of held.levels)
    if (tables > 0) await write(`level ${level}\t${summary(tables, bytes, entries)}\n`);
  const { memtableEntries, memtableBytes, lastSequence } = held;
  await write(
    `log\t${counted(memtableEntries, 'entry', 'entries')}, ${counted(memtableBytes, 'byte')}\n`,
  );
  // This is not a count of writes, because an import skips sequence numbers.
  await write(`sequence\t${lastSequence.toLocaleString('en')}\n`);
}

function summary(tables: number, bytes: number, entries: number): string {
  const parts = [counted(tables, 'table'), counted(bytes, 'byte')];
  return [...parts, counted(entries, 'entry', 'entries')].join(', ');
}

async function tableBytes(database: Database): Promise<number> {
  const { levels } = await database.stats();
  return levels.reduce((sum, { bytes }) => sum + bytes, 0);
}
