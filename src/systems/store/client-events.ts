// Descriptions of the events of the store's client, for a scenario's `events`.

import type { Descriptions } from '../../kit/events/description.ts';
import { code, sentence } from '../../kit/text/sentence.ts';
import type { ClientEvent } from './world.ts';

export const CLIENT_EVENTS: Descriptions<ClientEvent> = {
  'client.write'({ operations, sync }) {
    const [first, ...others] = operations;
    const request =
      first && others.length === 0
        ? sentence`${first[1] === null ? 'deletes' : 'writes'} ${code(first[0])}`
        : `writes a batch of ${operations.length} operations`;
    return sentence`The client ${request} in sync mode ${code(sync)}.`;
  },
  'client.refused': (error) => sentence`The store returns the error ${code(error.code)}.`,
  'client.read': ({ key, value }) =>
    value === null
      ? sentence`The client reads ${code(key)}, which does not exist.`
      : sentence`The client reads ${code(key)} and receives its value, ${code(value)}.`,
};
