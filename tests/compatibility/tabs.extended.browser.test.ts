// A tab that runs this version can share a database with a tab that runs a release. The other tab
// is imitated from a recording (tab-recording.ts), and imports nothing from engine/api/shared.
//
// This version may add fields, lobby messages and calls, which a release ignores or rejects. It may
// not add a message on the link: a released client takes any unknown type there for a goodbye.

import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { Database } from '../../engine/api/database.ts';
import { idbFiles, open, opfsFiles } from '../../engine/index.ts';
import { makeCalls } from './tab-calls.ts';
import {
  DATABASE_NAME,
  pack,
  type Recording,
  type Storage,
  unpack,
  withoutAdditions,
} from './tab-recording.ts';

interface Request {
  readonly id: number;
  readonly call: string;
  readonly body: unknown;
}

interface Response {
  readonly id: number;
  readonly ok: boolean;
  readonly body?: unknown;
  readonly error?: object;
}

interface Envelope {
  readonly sequence: number;
  readonly body: unknown;
}

/** The responses to these calls describe the store's files or timing, so only their types matter. */
const INTERNAL_CALLS = /Backup|commit|setOptions|verify|stats|latencies/;
/** The client chooses the IDs in these calls, and their responses are empty. */
const BOOKKEEPING_CALLS = /snapshotNow|releaseSnapshot|cancelWatch|closeScan/;
const CHOSEN_BY_CLIENT = /(?<="snapshot":-|"number":|"oldest":)\d+|(?<="writer":")[^"]+/g;

const FIXTURES = import.meta.glob<Record<Storage, Recording>>('../fixtures/released/*/tabs.json', {
  import: 'default',
  eager: true,
});
const CASES = Object.entries(FIXTURES).flatMap(([path, recordings]) =>
  Object.entries(recordings).map(([kind, recording]) => [path.split('/')[3], kind, recording]),
) as [string, Storage, Recording][];
const WITHOUT_CHANGE_LOG = ['9ec5d873', '752fe175'];

describe.each(CASES)('a tab of release %s on %s', (version, kind, recording) => {
  const { locks, messages, results } = recording;
  const { channel: lobbyName, data: hello } = messages[0]!;
  const linkName = (hello as { link: string }).link;
  const inLobby = (type: string) =>
    messages.find(({ data }) => (data as { type?: string }).type === type)!.data;
  const onLink = messages
    .filter(({ channel }) => channel === linkName)
    .map(({ from, data }) => ({ from, body: (data as Envelope).body }));
  const batchesFrom = <T>(sender: string) =>
    onLink.flatMap(({ from, body }) =>
      from === sender && Array.isArray(body) ? (body as T[]) : [],
    );
  const requests = batchesFrom<Request>('client');
  const responses = new Map(batchesFrom<Response>('owner').map((one) => [one.id, one]));
  const welcome = onLink[0]!.body;
  const goodbye = onLink.at(-1)!.body;

  async function openDatabase() {
    const files = kind === 'opfs' ? opfsFiles(DATABASE_NAME) : idbFiles(DATABASE_NAME);
    onTestFinished(() => files.destroy());
    const db = await open({ files, shared: true, fallback: false, encoding: 'utf8' });
    onTestFinished(() => db.close());
    return db;
  }

  test('is served by this version, and is told when to take over', async () => {
    const lobby = listen(lobbyName);
    const db = await openDatabase();
    await lobby.receives(inLobby('ready'));

    const link = new ReleasedLink(linkName);
    await hold(locks.client);
    lobby.channel.postMessage(hello);
    await expect.poll(() => link.received.length).toBeGreaterThan(0);
    expect(withoutAdditions(link.received[0], welcome)).toMatchObject({
      ...(typesOf(welcome) as object),
      type: 'welcome',
      terms: (welcome as { terms: unknown }).terms,
    });
    expect(await heldLocks()).toEqual(expect.arrayContaining(locks.owner));

    const responseTo = (id: number) =>
      (link.received.flat() as (Response | undefined)[]).find((one) => one?.id === id);
    for (const { from, body } of onLink) {
      if (!Array.isArray(body)) continue;
      if (from === 'client') link.post(unpack(body));
      else
        for (const recorded of body as Response[]) {
          const { call } = requests.find(({ id }) => id === recorded.id)!;
          await expect.poll(() => responseTo(recorded.id), { interval: 1 }).toBeDefined();
          const expected = expectedResponse(call, recorded);
          expect(withoutAdditions(responseTo(recorded.id), recorded), call).toEqual(expected);
        }
    }
    expect(await db.get('w')).toBe('subscribed');

    link.post(undefined);
    lobby.channel.postMessage(inLobby('ping'));
    await lobby.receives(inLobby('alive'));
    await expect.poll(() => link.received).toContain(undefined);

    const typedMessages = () => link.received.filter((body) => body && !Array.isArray(body));
    expect(typedMessages()).toHaveLength(1);
    await db.close();
    await expect.poll(typedMessages).toMatchObject([{ type: 'welcome' }, goodbye]);
    await expect.poll(heldLocks).not.toContain(lobbyName);
    expect(link.hasGap).toBe(false);
  });

  /** Acts as the owner on one link. It answers a request as the release answered an equal one. */
  async function serve(id: string, unexpected: unknown[]) {
    const unused = new Set(requests);
    const watches: Response[] = [];
    const respond = (request: Request): Response[] => {
      const { id, call } = request;
      if (BOOKKEEPING_CALLS.test(call)) return [{ id, ok: true, body: undefined }];
      if (call.startsWith('watch')) {
        watches.push({ id, ok: true, body: undefined });
        return [];
      }
      const recorded = [...unused].find((candidate) => isSameRequest(request, candidate));
      if (recorded === undefined) {
        if (requests.some((known) => known.call === call)) unexpected.push(request);
        const error = { code: undefined, place: {}, message: 'handler is not a function' };
        return [{ id, ok: false, error }];
      }
      unused.delete(recorded);
      const response = { ...(unpack(responses.get(recorded.id)) as Response), id };
      return call === 'write' ? [...watches.splice(0), response] : [response];
    };
    const link = new ReleasedLink(id, (body) => {
      if (body === undefined) link.post(undefined);
      else if (Array.isArray(body)) link.post(body.flatMap(respond));
      else unexpected.push(body);
    });
    const release = await hold([`${id}:owner`]);
    link.post(unpack(welcome));
    return { id, link, release };
  }

  test('serves this version, which takes over after the goodbye', async () => {
    const releaseStore = await hold(locks.owner.filter((name) => !name.startsWith(linkName)));
    const unexpected: unknown[] = [];
    const served: ReturnType<typeof serve>[] = [];
    let isOwner = true;
    const lobby = listen(lobbyName, ({ type, link }) => {
      if (isOwner && type === 'hello') served.push(serve(link!, unexpected));
      if (isOwner && type === 'ping') lobby.channel.postMessage(inLobby('alive'));
    });
    const db = await openDatabase();
    const verify = vi.spyOn(Database.prototype, 'verify');
    onTestFinished(() => verify.mockRestore());
    const outcome = await makeCalls(db).catch(String);
    expect(unexpected).toEqual([]);
    expect(outcome).toEqual(results);
    expect(db.report).toMatchObject({ lostDurableData: false, vouchedLoss: false });
    expect(verify.mock.settledResults).toMatchObject([{ value: { valid: true, sound: true } }]);
    if (WITHOUT_CHANGE_LOG.includes(version))
      await expect(db.retainChanges()).rejects.toThrow(/FERRIS_UNSUPPORTED.*reload all tabs/);
    expect(served).toHaveLength(1);
    const { id, link, release } = await served[0]!;
    expect(await heldLocks()).toContain(`${id}:client`);
    expect(link.hasGap).toBe(false);

    // A goodbye promises that unanswered writes were not applied, so the client repeats this one.
    isOwner = false;
    link.stopReceiving();
    const write = db.add('after the goodbye', 1);
    link.post(goodbye);
    await expect.poll(heldLocks).not.toContain(`${id}:client`);
    release();
    releaseStore();
    await write;
    await lobby.receives(inLobby('ready'));
    expect(await db.getNumber('after the goodbye')).toBe(1n);
  });
});

/** One end of a link, which numbers its messages. */
class ReleasedLink {
  readonly received: unknown[] = [];
  hasGap = false;
  readonly #channel: BroadcastChannel;
  #sentCount = 0;

  constructor(name: string, receive?: (body: unknown) => void) {
    this.#channel = new BroadcastChannel(name);
    onTestFinished(() => this.#channel.close());
    this.#channel.onmessage = ({ data }: MessageEvent<Envelope>) => {
      this.hasGap ||= data.sequence !== this.received.length;
      this.received.push(data.body);
      receive?.(data.body);
    };
  }

  post(body: unknown): void {
    this.#channel.postMessage({ sequence: this.#sentCount++, body });
  }

  stopReceiving(): void {
    this.#channel.onmessage = null;
  }
}

function listen(name: string, receive?: (message: { type: string; link?: string }) => void) {
  const channel = new BroadcastChannel(name);
  onTestFinished(() => channel.close());
  const received: unknown[] = [];
  channel.onmessage = ({ data }) => {
    received.push(data);
    receive?.(data);
  };
  const receives = (message: unknown) =>
    expect.poll(() => received).toContainEqual(expect.objectContaining(message as object));
  return { channel, receives };
}

/** Acquires Web Locks until the returned function is called or the test ends. */
async function hold(names: readonly string[]): Promise<() => void> {
  let release = (): void => {};
  const released = new Promise<void>((resolve) => (release = resolve));
  onTestFinished(release);
  for (const name of names)
    await new Promise<void>((acquired) => {
      void navigator.locks.request(name, () => {
        acquired();
        return released;
      });
    });
  return release;
}

async function heldLocks(): Promise<(string | undefined)[]> {
  const { held = [] } = await navigator.locks.query();
  return held.map(({ name }) => name);
}

function expectedResponse(call: string, recorded: Response): unknown {
  const { error, body } = recorded;
  if (error !== undefined) return { ...recorded, error: { ...error, message: expect.any(String) } };
  return INTERNAL_CALLS.test(call) ? { ...recorded, body: typesOf(body) } : recorded;
}

/** Returns a matcher for any value with the same fields and types. */
function typesOf(value: unknown): unknown {
  if (value === null) return null;
  if (typeof value !== 'object' || Array.isArray(value)) return expect.any(value!.constructor);
  return Object.fromEntries(Object.entries(value).map(([key, member]) => [key, typesOf(member)]));
}

/** Ignores new fields, the form of a range, and the snapshot IDs and tickets that the client chooses. */
function isSameRequest({ call, body }: Request, recorded: Request): boolean {
  const textOf = (value: unknown) => JSON.stringify(value).replace(CHOSEN_BY_CLIENT, '');
  const expected = withBounds(recorded.body);
  const known = withoutAdditions(withBounds(pack(body)), expected);
  return call === recorded.call && textOf(known) === textOf(expected);
}

/** Replaces the prefix of a packed scan request with the equivalent bounds. */
function withBounds(body: unknown): unknown {
  const { range } = (body ?? {}) as { range?: { prefix?: unknown } };
  if (!range?.prefix) return body;
  const prefix = unpack(range.prefix) as Uint8Array;
  const lt = pack(prefix.with(-1, prefix.at(-1)! + 1));
  return { ...(body as object), range: { ...range, prefix: null, gte: range.prefix, lt } };
}
