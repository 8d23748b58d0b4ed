// Runs each Content Security Policy in the manual, and the failures that the manual describes.

import { expect, test } from 'vitest';
import { inBrowsers, MANUAL, newSite, type Site, sample } from './site.ts';

const rows = MANUAL.matchAll(/^\| (.+) \| `(default-src .+)` \|/gm);
const POLICIES = Object.fromEntries([...rows].map(([, name, policy]) => [name!, policy!]));

/** Runs as a script of the page, because code that a test evaluates can be exempt from the policy. */
async function application(loads: boolean): Promise<string> {
  const kind = await web.open({ shared: true });
  const dump = 'CREATE TABLE IF NOT EXISTS t (a); INSERT INTO t VALUES (7);';
  await (loads ? web.load(dump) : web.sql.exec(dump));
  const { rows } = await web.sql.query('SELECT max(a) FROM t');
  await web.db.close();
  return `${kind} ${rows}`;
}

async function visit(site: Site, policy: string, { loads = false, setup = '', from = '' } = {}) {
  site.headers['content-security-policy'] = policy.replaceAll('https://cdn.example', from);
  site.html = '<!doctype html><script type="module" nonce="RANDOM" src="/main.js"></script>';
  site.scripts['/main.js'] = `import '${from}/page.js'; ${setup}
    globalThis.outcome = (${application})(${loads}).catch(String);`;
  return (await site.newTab()).evaluate('outcome');
}

inBrowsers(['Chromium', 'Firefox'], () => {
  test.for(Object.keys(POLICIES))('an application %s works', async (name, context) => {
    const cdn = await newSite(context);
    cdn.headers['access-control-allow-origin'] = '*';
    const outcome = await visit(await newSite(context), POLICIES[name]!, {
      loads: name.includes('loadSqlite'),
      setup: name.includes('Trusted') ? sample('trusted-types.js') : '',
      from: name.includes('CDN') ? cdn.origin : '',
    });
    expect(outcome).toBe('opfs 7');
  });

  test.for(["worker-src 'none'", POLICIES['with Trusted Types']!])(
    'only a new database falls back if the worker is blocked by %s',
    async (policy, context) => {
      expect(await visit(await newSite(context), policy)).toBe('idb 7');
      const site = await newSite(context);
      await visit(site, POLICIES['served from your origin']!);
      expect(await visit(site, policy)).toMatch(/FERRIS_UNSUPPORTED.*\/assets\/worker-.*CSP/);
    },
  );

  test.for(["'wasm-unsafe-eval'", "connect-src 'self'"])(
    'a load needs %s',
    async (part, context) => {
      const policy = POLICIES['calling `loadSqlite`']!.replace(part, '');
      const outcome = await visit(await newSite(context), policy, { loads: true });
      expect(outcome).toMatch('FERRIS_IO: cannot start SQLite');
    },
  );
});
