// A minimal gRPC client for etcd's Put and Range calls, on one HTTP/2 connection.
//
// General-purpose JavaScript clients use more CPU than the etcd servers and add retry policies of
// their own, so a benchmark through them measures the client. This one has neither cost.

import { type ClientHttp2Session, connect, type IncomingHttpHeaders } from 'node:http2';

/** A compression flag and a big-endian message length. */
const GRPC_HEADER_BYTES = 5;
/** The protobuf wire type of strings and nested messages. All other fields used here are varints. */
const LENGTH_DELIMITED = 2;
const RANGE_RESPONSE_KVS = 2;
const KEY_VALUE_VALUE = 5;

export class EtcdClient {
  readonly #session: ClientHttp2Session;

  constructor(url: string) {
    // Each pending call reports a connection error itself.
    this.#session = connect(url).on('error', () => {});
  }

  put(key: string, value: string): Promise<unknown> {
    return this.#call('/etcdserverpb.KV/Put', [key, value]);
  }

  /** A linearizable read, which is etcd's default. */
  async get(key: string): Promise<string | undefined> {
    const entry = findField(await this.#call('/etcdserverpb.KV/Range', [key]), RANGE_RESPONSE_KVS);
    return entry && findField(entry, KEY_VALUE_VALUE)?.toString();
  }

  close(): void {
    this.#session.destroy();
  }

  #call(path: string, fields: readonly string[]): Promise<Buffer> {
    return new Promise((resolve, reject) => {
      const chunks: Buffer[] = [];
      let trailers: IncomingHttpHeaders = {};
      this.#session
        .request({
          ':method': 'POST',
          ':path': path,
          'content-type': 'application/grpc',
          te: 'trailers',
        })
        .on('data', (chunk: Buffer) => chunks.push(chunk))
        .on('trailers', (received) => (trailers = received))
        .on('error', reject)
        .on('end', () => {
          if (trailers['grpc-status'] !== '0') reject(new Error(`${path} failed`));
          else resolve(Buffer.concat(chunks).subarray(GRPC_HEADER_BYTES));
        })
        .end(encodeRequest(fields));
    });
  }
}

/** Encodes short ASCII strings as protobuf fields 1, 2 and so on. */
function encodeRequest(fields: readonly string[]): Buffer {
  const length = fields.reduce((sum, field) => sum + 2 + field.length, 0);
  const bytes = Buffer.allocUnsafe(GRPC_HEADER_BYTES + length);
  let offset = bytes.writeUInt32BE(length, bytes.writeUInt8(0));
  for (const [index, field] of fields.entries()) {
    offset = bytes.writeUInt8(((index + 1) << 3) | LENGTH_DELIMITED, offset);
    offset = bytes.writeInt8(field.length, offset); // throws if it needs a longer varint
    offset += bytes.write(field, offset, 'latin1');
  }
  return bytes;
}

function findField(message: Buffer, number: number): Buffer | undefined {
  let offset = 0;
  const readVarint = (): number => {
    const byte = message.readUInt8(offset++);
    return byte < 128 ? byte : byte - 128 + 128 * readVarint();
  };
  while (offset < message.length) {
    const tag = readVarint();
    const valueOrLength = readVarint();
    if ((tag & 7) !== LENGTH_DELIMITED) continue;
    if (tag >> 3 === number) return message.subarray(offset, offset + valueOrLength);
    offset += valueOrLength;
  }
  return undefined;
}
