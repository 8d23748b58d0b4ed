// Descriptions of the events of the hash table and the B-tree.

import { plural } from '../text/format.ts';
import { code, keyCode, sentence } from '../text/sentence.ts';
import type { DescriptionsOf } from './description.ts';

const entriesText = (count: number): string => plural(count, 'entry', 'entries');
const nodeText = (level: number): string => (level === 0 ? 'leaf' : 'branch');

export const HASH_EVENTS: DescriptionsOf<'hash'> = {
  'hash.pick': ({ key, hash, bucket, buckets }) =>
    sentence`${keyCode(key)} hashes to ${code(hash.toString(16).padStart(8, '0'))}, which selects bucket ${bucket} of ${buckets}.`,
  'hash.probe': ({ key, bucket, found }) =>
    sentence`The lookup compares its key with ${keyCode(key)} in bucket ${bucket}, and ${found ? 'they match' : 'they differ'}.`,
  'hash.put': ({ key, value, bucket, isNew }) =>
    isNew
      ? sentence`${keyCode(key)} is added to bucket ${bucket} with the value ${keyCode(value)}.`
      : sentence`The value of ${keyCode(key)} is replaced with ${keyCode(value)}.`,
  'hash.get': ({ key, value, bucket }) =>
    value === undefined
      ? sentence`Bucket ${bucket} does not contain ${keyCode(key)}, so the key does not exist.`
      : sentence`The get of ${keyCode(key)} returns ${keyCode(value)}.`,
  'hash.delete': ({ key, bucket, found }) =>
    found
      ? sentence`${keyCode(key)} is removed from bucket ${bucket}.`
      : sentence`Bucket ${bucket} does not contain ${keyCode(key)}, so there is nothing to delete.`,
  'hash.grow': ({ from, to, entries }) =>
    `The table has ${entriesText(entries)} in ${from} buckets, so it grows to ${to} buckets.`,
  'hash.move': ({ key, from, to }) =>
    from === to
      ? sentence`${keyCode(key)} stays in bucket ${to}.`
      : sentence`${keyCode(key)} moves from bucket ${from} to bucket ${to}.`,
  'hash.visit': ({ bucket, entries }) =>
    `The scan visits bucket ${bucket}, which holds ${entriesText(entries)}.`,
};

export const B_TREE_EVENTS: DescriptionsOf<'btree'> = {
  'btree.open': ({ commit, root, entries }) =>
    commit === 0
      ? 'The tree opens, and is empty.'
      : `The tree opens at commit ${commit}, with ${entriesText(entries)} below the root in page ${root}.`,
  'btree.page.read': ({ page, level }) =>
    `Page ${page}, a ${nodeText(level)}, is not cached, so the tree reads it from the file.`,
  'btree.page.write': ({ page, level, entries, replaces }) =>
    `The tree writes a ${nodeText(level)} with ${entriesText(entries)} to page ${page}${replaces ? `, as a changed copy of page ${replaces}` : ''}.`,
  'btree.split': ({ level, left, right, separator }) =>
    sentence`A full ${nodeText(level)} splits at ${keyCode(separator)}: ${left} entries stay, and ${right} move to a new page.`,
  'btree.merge': ({ level, entries }) =>
    `A nearly empty ${nodeText(level)} merges with its sibling, into one with ${entriesText(entries)}.`,
  'btree.commit': ({ commit, root, freed }) =>
    `Commit ${commit} makes page ${root} the root, which leaves ${plural(freed.length, 'page')} unused.`,
  'btree.vacuum': ({ pages }) =>
    `A vacuum copies the ${plural(pages, 'page')} in use to a new file, and leaves the rest behind.`,
};
