// browser-level: the Level API over IndexedDB. Each batch, put or get is one transaction, and gets
// cannot share one. It uses the browser's default durability, which is `relaxed` in Chromium, so it
// has no synced mode.

import { BrowserLevel } from 'browser-level';
import { deleteDB } from 'idb';
import { AbstractLevelPeer, type Database } from './abstract-level.ts';

const NAME = 'bench-level';
const PREFIX = 'level-js-'; // browser-level's default prefix

export class Browser extends AbstractLevelPeer {
  readonly settings = { unsynced: "the browser's default durability", synced: 'not supported' };
  readonly skips = { synced: 'no durable transactions' };

  async open(): Promise<void> {
    const encoding = { keyEncoding: 'view', valueEncoding: 'view' } as const;
    this.db = new BrowserLevel(NAME, encoding) as unknown as Database;
    await this.db.open();
  }

  async footprint(): Promise<undefined> {}

  destroy(): Promise<void> {
    return deleteDB(`${PREFIX}${NAME}`);
  }
}
