// `destroy` recognizes every file in the stores, archives and server directories of each release.

import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { unzipSync } from 'fflate';
import { expect, test } from 'vitest';
import { unescapeName } from '../../engine/env/name-escape.ts';
import { ownFiles } from '../../engine/env/node/own-files.ts';
import { scratch } from '../cli/ferrisdb.ts';
import { isSystemFile } from '../support/system-files.ts';
import { fixturePath, releasesWith } from './fixtures.ts';

test.each(releasesWith('database'))('the files of %s are recognized', (release) => {
  const cwd = fixturePath(release, '');
  const paths = globSync(['{database,b-tree}/*', '*servers/*/*'], { cwd }).filter(
    (path) => !isSystemFile(path),
  );
  const directory = scratch();
  for (const zip of globSync('*.zip', { cwd })) {
    const filter = ({ name }: { name: string }) => {
      paths.push(join(zip, name));
      return basename(name) === 'server.json';
    };
    const [json] = Object.values(unzipSync(readFileSync(join(cwd, zip)), { filter }));
    if (json) writeFileSync(join(directory, 'server.json'), json);
  }
  for (const parent of new Set(paths.map((path) => dirname(path)))) {
    const files = paths.filter((path) => dirname(path) === parent);
    const names = files.map((path) => basename(path)).filter(unescapeName);
    expect(ownFiles(directory, names)).toEqual(names);
  }
});
