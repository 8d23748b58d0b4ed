// Rearranges a page of the API reference by task. TypeDoc orders it by kind and then by name:
//
//     ## Interfaces    ### Database    #### Methods    ##### get()
//
// The result has a section for each task, in which a member is named with its class:
//
//     ## Reading       ### Database    #### Database.get()

import { MEMBER_TASKS } from './api-reference-tasks.mjs';

/** A class with this many members starts with an index of them. */
const INDEXED_MEMBERS_MIN = 15;
const MEMBER_ORDER = ['Constructor', ...Object.values(MEMBER_TASKS).join(' ').split(' ')];

const slugOf = (title) =>
  title
    .toLowerCase()
    .replaceAll(/[^\w -]/g, '')
    .replaceAll(' ', '-');
const anchors = (ids) => ids.map((id) => `<a id="${id}"></a>`).join('');

/** Splits a page at its headings. Each block has the IDs by which TypeDoc's links lead to it. */
function blocksOf(markdown) {
  const [, ...parts] = markdown.split(/^(?:<a id="(.*)"><\/a>\n\n)?(#{2,5}) (.*)\n/m);
  const blocks = [];
  while (parts.length > 0) {
    const [id, marks, title, text] = parts.splice(0, 4);
    const ids = id ? [id] : [];
    blocks.push({ level: marks.length, name: title.replace('()', ''), title, ids, text });
  }
  return blocks;
}

/** Returns the exports with their members. */
function exportsOf(blocks) {
  const exports = [];
  let namespace = '';
  for (const block of blocks) {
    const { level, name, title, ids, text } = block;
    const owner = exports.at(-1);
    if (level === 2) {
      namespace = /^The (\w+) namespace$/.exec(title)?.[1].concat('.') ?? '';
    } else if (level === 3) {
      const names = { name: namespace + name, title: namespace + title };
      exports.push({ ...block, ...names, tables: '', members: [] });
    } else if (level === 5 && name !== 'Type Literal') {
      const qualified = name === 'Constructor' ? `new ${owner.name}()` : `${owner.name}.${title}`;
      owner.members.push({ ...block, title: qualified });
    } else {
      // A table of properties has its own header, so it needs no heading.
      owner.ids.push(...ids);
      owner.tables += text;
    }
  }
  return exports;
}

function indexOf(members) {
  const linkTo = (name) =>
    members
      .filter((member) => member.name === name)
      .map(({ title }) => `[\`${name}\`](#${slugOf(title)})`);
  const unlisted = members.map(({ name }) => name).filter((name) => !MEMBER_ORDER.includes(name));
  const items = Object.entries({ ...MEMBER_TASKS, Other: unlisted.join(' ') })
    .map(([task, names]) => [task, names.split(' ').flatMap(linkTo)])
    .filter(([, links]) => links.length > 0)
    .map(([task, links]) => `- **${task}:** ${links.join(', ')}\n`);
  return `\n**Members by task**\n\n${items.join('')}\n`;
}

/** Returns the block of an export, followed by the blocks of its members. */
function withMembers({ members, tables, ...block }) {
  const rank = ({ name }) => [...MEMBER_ORDER, name].indexOf(name);
  const index = members.length >= INDEXED_MEMBERS_MIN ? indexOf(members) : '';
  const sorted = members.toSorted((a, b) => rank(a) - rank(b));
  return [
    { ...block, text: block.text + index + tables },
    ...sorted.map((each) => ({ ...each, level: 4 })),
  ];
}

/** @param {Record<string, string>} tasks a table of api-reference-tasks.mjs */
export function orderByTask(markdown, tasks) {
  const exports = exportsOf(blocksOf(markdown));
  const take = (wanted) => {
    const index = exports.findIndex(({ name }) => name === wanted);
    if (index < 0)
      throw new Error(`api-reference-tasks.mjs lists ${wanted}, which is not exported`);
    return exports.splice(index, 1);
  };
  const section = (title, listed) => [
    { level: 2, title, ids: [], text: '\n' },
    ...listed.flatMap(withMembers),
  ];
  const blocks = Object.entries(tasks).flatMap(([task, names]) =>
    section(task, names.split(' ').flatMap(take)),
  );
  if (exports.length > 0) blocks.push(...section('Other exports', exports));
  return blocks
    .map(
      ({ ids, level, title, text }) => `${anchors(ids)}\n\n${'#'.repeat(level)} ${title}\n${text}`,
    )
    .join('');
}
