// Evaluates the manual's alerting rules with promtool, on metrics from real servers.

import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { findPromtool } from '../../../scripts/programs.mjs';
import { applyCommitPath } from '../../support/commit-path.ts';
import { manualBlock } from './operator.ts';
import { Servers } from './servers.ts';

const PROMTOOL = findPromtool();
const { title = '', code: RULES } = manualBlock('Alerts');

/** The metrics of each instance, or undefined if the scrape failed. */
type Scrape = Record<string, string | undefined>;

function promtool(cwd: string, words: string[], input = ''): void {
  const { status, stdout, stderr } = spawnSync(PROMTOOL!, words, { cwd, input });
  expect(status, `${stdout}${stderr}`).toBe(0);
}

/** Checks which alerts fire when a scrape stays the same for 15 minutes. */
function expectAlerts(cwd: string, scrape: Scrape, names: string[]): void {
  const series = Object.entries(scrape).flatMap(([instance, text]) =>
    [...`up ${Number(text !== undefined)}\n${text ?? ''}`.matchAll(/^(\w+) (.+)$/gm)].map(
      ([, name, value]) => ({
        series: `${name}{job="ferrisdb",instance="${instance}"}`,
        values: `${value}+0x15`,
      }),
    ),
  );
  const firing = {
    expr: 'group by (alertname) (ALERTS{alertstate="firing"})',
    eval_time: '15m',
    exp_samples: names.map((name) => ({ labels: `{alertname="FerrisDB${name}"}`, value: 1 })),
  };
  const tests = [{ interval: '1m', input_series: series, promql_expr_test: [firing] }];
  // JSON is valid YAML.
  writeFileSync(join(cwd, 'test.yml'), JSON.stringify({ rule_files: [title], tests }));
  promtool(cwd, ['test', 'rules', 'test.yml']);
}

test.skipIf(!PROMTOOL)('the alerts fire in each kind of outage, and only then', async () => {
  const servers = await Servers.create();
  const { root } = servers;
  writeFileSync(join(root, title), RULES);
  promtool(root, ['check', 'rules', title]);
  const started = await Promise.all(
    [...'abc'].map((name, i) => servers.found(name, i, { http: '0' })),
  );
  await applyCommitPath(servers.ports[0]!);
  let scrape: Scrape = {};
  const scrapeAll = async () => {
    const texts = await Promise.all(
      started.map(({ httpAddress }) =>
        fetch(`http://${httpAddress}/metrics`).then(
          (response) => response.text(),
          () => undefined,
        ),
      ),
    );
    scrape = { ...texts } as unknown as Scrape;
    return texts.join('');
  };

  await expect
    .poll(scrapeAll)
    .toSatisfy((text) => !/_healthy 0/.test(text) && /tolerance 1/.test(text));
  for (const text of Object.values(scrape)) promtool(root, ['check', 'metrics'], text);
  expectAlerts(root, scrape, []);
  for (const [metric, alert] of [
    ['server_disk_full', 'DiskFailing'],
    ['server_disk_stalled', 'DiskFailing'],
    ['cluster_back_pressure', 'BackPressure'],
  ] as const) {
    const raised = JSON.stringify(scrape).replace(
      `\\nferrisdb_${metric} 0`,
      `\\nferrisdb_${metric} 1`,
    );
    expectAlerts(root, JSON.parse(raised), [alert]);
  }

  await servers.stop('a');
  await expect
    .poll(scrapeAll)
    .toSatisfy((text) => /unreachable_storage_servers 1/.test(text) && /tolerance 0/.test(text));
  expectAlerts(root, scrape, ['ServerDown', 'NoFaultTolerance', 'UnderReplicated']);

  await servers.stop('b');
  await expect.poll(scrapeAll).toContain('\nferrisdb_server_has_leader 0\n');
  expectAlerts(root, scrape, ['ServerDown', 'NoLeader', 'ServerUnhealthy']);
});
