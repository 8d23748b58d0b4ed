// Generates the API reference pages from the package's types and doc comments, using TypeDoc.
// It also copies CHANGELOG.md to a page. prebuild.mjs runs this script. The pages are not in git.

import { globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Application, Converter, OptionDefaults, ReflectionKind, TSConfigReader } from 'typedoc';
import { orderByTask } from './api-reference-order.mjs';
import {
  API_TASKS,
  DRIZZLE_TASKS,
  KYSELY_TASKS,
  LEVEL_TASKS,
  LOAD_TASKS,
  SQL_TASKS,
} from './api-reference-tasks.mjs';

const PAGES = [
  {
    slug: 'api',
    module: 'package/node',
    tasks: API_TASKS,
    title: 'API reference',
    description: 'Every function, class and option that the ferrisdb package exports.',
    introduction:
      'This page lists everything that `ferrisdb` exports, by task. Start with [`open`](#open), which returns a [`Database`](#database), or see [Getting started](/start/getting-started/). [Error codes](/reference/errors/) explains the errors that the methods throw.',
  },
  {
    slug: 'level',
    module: 'engine/level',
    tasks: LEVEL_TASKS,
    title: 'Level API reference',
    description: 'The class and options that ferrisdb/level exports.',
    introduction:
      'This page lists what `ferrisdb/level` adds to [abstract-level](https://github.com/Level/abstract-level), which documents the inherited methods. For an introduction, see [the Level API](/start/level/).',
  },
  {
    slug: 'sql-api',
    module: 'engine/sql',
    tasks: SQL_TASKS,
    entryPoint: 'engine/sql/index.ts',
    title: 'SQL API reference',
    description: 'The functions, types and options that ferrisdb/sql exports.',
    introduction:
      'This page lists everything that `ferrisdb/sql` exports. Start with [`sqlDatabase`](#sqldatabase), or see [the SQL guide](/start/sql/).',
  },
  {
    slug: 'sql-load',
    module: 'engine/sql/transfer/load',
    entryPoint: 'engine/sql/transfer/load/index.ts',
    tasks: LOAD_TASKS,
    title: 'SQLite loader reference',
    description: 'The functions and types that ferrisdb/sql/load exports.',
    introduction:
      'This page lists everything that `ferrisdb/sql/load` exports. For an introduction, see [Loading a SQLite database](/start/sql-data/#loading-a-sqlite-database).',
  },
  {
    slug: 'kysely',
    module: 'engine/sql/adapters/kysely',
    tasks: KYSELY_TASKS,
    title: 'Kysely adapter reference',
    description: 'The functions and types that ferrisdb/kysely exports.',
    introduction:
      'This page lists everything that `ferrisdb/kysely` exports. For an introduction, see [SQL in an application](/start/sql-apps/#kysely).',
  },
  {
    slug: 'drizzle',
    module: 'engine/sql/adapters/drizzle',
    tasks: DRIZZLE_TASKS,
    title: 'Drizzle adapter reference',
    description: 'The functions and types that ferrisdb/drizzle exports.',
    introduction:
      'This page lists everything that `ferrisdb/drizzle` exports. For an introduction, see [SQL in an application](/start/sql-apps/#drizzle).',
  },
];

/** Sections that only repeat the signature above them. */
const REDUNDANT = [
  /^#+ (Type Parameters|Implementation of|Inherited from|Overrides|Implements)\n[\s\S]*?(?=^#|^\*\*\*|^<a id)/gm,
  /^#+ Returns\n\n.*\n\n(?=#|\*\*\*|<a id)/gm,
  /^#+ Parameters\n\n\| Parameter \| Type \|\n(\|.*\n)+\n/gm,
  /^#+ (Get|Call) Signature\n\n/gm,
  /^\*\*\*\n\n/gm,
  /^## Namespaces\n\n.*\n\n/gm,
];

/** Sections of one declaration, which get a label instead of a heading. Each comment tag is one. */
const LABELS = [
  'Examples',
  'Parameters',
  'Extended by',
  ...OptionDefaults.blockTags.map(
    (tag) => tag[1].toUpperCase() + tag.slice(2).replaceAll(/[A-Z]/g, ' $&'),
  ),
];

/** Removes the hooks that abstract-level calls, and methods that are documented on a base class. */
function removeNoise({ project }) {
  const members = project.getReflectionsByKind(ReflectionKind.Method | ReflectionKind.Accessor);
  for (const member of members) {
    const isInherited = member.inheritedFrom && member.parent.extendedTypes?.[0]?.reflection;
    if (isInherited || /^[_[]/.test(member.name)) project.removeReflection(member);
  }
}

async function generate(out) {
  const options = {
    plugin: ['typedoc-plugin-markdown'],
    entryPoints: PAGES.map(({ module, entryPoint }) => entryPoint ?? `${module}.ts`),
    tsconfig: 'tsconfig.package.json',
    out,
    logLevel: 'Warn',
    readme: 'none',
    router: 'module',
    groupOrder: ['Functions', 'Constructors', 'Properties', 'Methods', 'Interfaces', '*'],
    skipErrorChecking: true, // `npm run check` checks the types
    excludeExternals: true,
    excludeInternal: true,
    excludeProtected: true,
    disableSources: true,
    hideBreadcrumbs: true,
    hidePageHeader: true,
    hidePageTitle: true,
    useCodeBlocks: true,
    expandParameters: true,
    expandObjects: true,
    parametersFormat: 'table',
    tableColumnSettings: { hideInherited: true, hideModifiers: true, hideOverrides: true },
    propertiesFormat: 'table',
    typeDeclarationFormat: 'table',
    // TypeDoc and Astro number repeated headings differently, so TypeDoc's links get their own anchors.
    useHTMLAnchors: true,
    anchorPrefix: 'ref-',
  };
  const app = await Application.bootstrapWithPlugins(options, [new TSConfigReader()]);
  app.converter.on(Converter.EVENT_RESOLVE_END, removeNoise);
  const project = await app.convert();
  if (project === undefined) throw new Error('TypeDoc could not read the package; see above.');
  await app.generateOutputs(project);
}

/** Joins the files of a module, with each namespace as a further section. */
function readModule(out, module) {
  const read = (path) => `${readFileSync(join(out, path), 'utf8')}\n`;
  const [main] = globSync([`${module}.md`, `${module}/README.md`], { cwd: out });
  const namespaces = globSync(`${module}/namespaces/*.md`, { cwd: out }).map((path) => {
    const name = /(\w+)\.md$/.exec(path)[1];
    const members = read(path).replaceAll(/^## .*\n\n/gm, '');
    return `## The ${name} namespace\n\n${members.replaceAll(/(id="|#)ref-/g, `$1ref-${name}-`)}`;
  });
  const text = read(main).replaceAll(/namespaces\/(\w+)\.md#ref-/g, '#ref-$1-');
  return `${[text, ...namespaces].join('')}***\n\n`;
}

function tidy(markdown) {
  return REDUNDANT.reduce((text, section) => text.replaceAll(section, ''), markdown)
    .replaceAll(/^(#+) `abstract` /gm, '$1 ')
    .replaceAll(new RegExp(`^#{4,} (${LABELS.join('|')})$`, 'gm'), '**$1**')
    .replaceAll(/\]\([./]*package\/node\/README\.md/g, '](/reference/api/')
    .replaceAll(/\]\([./]*(engine\/)?sql\.md/g, '](/reference/sql-api/')
    .replaceAll(/\]\([./]*README\.md/g, '](');
}

/** Removes what only a reader of the source can look up. */
function hideInternals(markdown) {
  const unexportedBase = /^- `(?!Error`|Abstract)\w+`(\\<.*)?\n/gm;
  return markdown
    .replaceAll('__namedParameters', 'options')
    .replaceAll(/\s+(See|The\s+format\s+is\s+described\s+in)\s+[\w-]+\/[\w./-]+\.$/gm, '')
    .replaceAll(/^\*\*Extends\*\*\n\n((?:- .*\n)+)/gm, (_, list) => {
      const bases = list.replaceAll(unexportedBase, '');
      return bases && `**Extends**\n\n${bases}`;
    });
}

/** Links each error code outside a code block, and names the union of all codes. */
function linkErrors(markdown) {
  return markdown
    .replace('`ERROR_CODES` describes', '[Error codes](/reference/errors/) describes')
    .replaceAll(/(\s*\| "FERRIS_\w+"){10,}/g, ' ErrorCode')
    .replaceAll(/( \\\| `"FERRIS_\w+"`){10,}/g, ' [`ErrorCode`](/reference/api/#errorcode)')
    .replaceAll(
      /```[\s\S]*?```|`(FERRIS_[A-Z_]+)`|`[^`]*`|(FERRIS_[A-Z_]+)/g,
      (all, quoted, bare) => {
        const code = quoted ?? bare;
        return code ? `[\`${code}\`](/reference/errors/#${code.toLowerCase()})` : all;
      },
    );
}

const changelog = readFileSync('CHANGELOG.md', 'utf8')
  .replace(/^# .*\n/, '')
  .replaceAll(/\]\(content\/docs(\/[\w/-]+)\.mdx/g, ']($1/');
writeFileSync(
  'content/docs/reference/changelog.md',
  `---\ntitle: Changelog\ndescription: What changed in each version, and the action that each change requires.\neditUrl: false\nlastUpdated: false\n---\n${changelog}`,
);

const out = mkdtempSync(join(tmpdir(), 'ferrisdb-api-'));
try {
  await generate(out);
  for (const { slug, module, tasks, title, description, introduction } of PAGES) {
    const frontMatter = `title: ${title}\ndescription: ${description}\neditUrl: false\nlastUpdated: false\ntableOfContents:\n  maxHeadingLevel: 3`;
    const body = orderByTask(linkErrors(hideInternals(tidy(readModule(out, module)))), tasks);
    const page = `---\n${frontMatter}\n---\n\n${introduction}\n\n${body}`;
    writeFileSync(`content/docs/reference/${slug}.md`, page);
  }
} finally {
  rmSync(out, { recursive: true });
}
