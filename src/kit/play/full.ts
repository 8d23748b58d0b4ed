// The caption of a chapter's figure that has reached its limit.

import type { Caption } from '../text/caption.ts';

/** The links are relative to a chapter's page, so they hold under any base path. */
const LABS = {
  storage: { href: '../../lab/storage/', text: 'storage lab' },
  raft: { href: '../../lab/world/', text: 'Raft lab' },
};

/** @param limit such as "24 keys" */
export function fullCaption(limit: string, lab: keyof typeof LABS = 'storage'): Caption {
  return [
    `This figure has room for only ${limit}. Start over, or continue in the `,
    LABS[lab],
    '.',
  ];
}
