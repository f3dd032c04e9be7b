// Reads the messages of one gRPC call. A message that cannot be read does not affect any other.

import { unzipSync } from 'node:zlib';
import { type Json, parseJson } from '../../../../checkers/json.ts';
import type { Input, Reading } from '../../input.ts';
import {
  maxMessageBytes,
  maxNesting,
  type Obstacle,
  type Payload,
  tooDeep,
  tooLarge,
  UnreadableError,
} from '../../payload.ts';
import type { Side } from '../../protocol.ts';
import { replyLabel } from '../rpc-values.ts';
import type { Headers } from './headers.ts';
import { decodeProtobuf } from './protobuf.ts';
import type { Method } from './schema.ts';

const ownServices = /^\/grpc\.(?:health|reflection|channelz)\./;
const protobufContentType = /^application\/grpc(?:$|;|\+.*proto)/;
/** A flag for compression, and the length. */
const prefixBytes = 5;

const damaged: Obstacle = { seen: 'damaged gRPC' };
const unknownCodec: Obstacle = { seen: 'gRPC messages that are neither protobuf nor JSON' };
const unknownCompression: Obstacle = {
  seen: 'gRPC messages with a compression other than gzip or deflate',
  remedy: 'turn off compression between the nodes',
};

export class Call {
  readonly #id: number;
  readonly #path: string;
  readonly #findMethod: () => Method | Obstacle;

  constructor(id: number, path: string, findMethod: () => Method | Obstacle) {
    this.#id = id;
    this.#path = path;
    this.#findMethod = findMethod;
  }

  *read(body: Input, side: Side, headers: Headers): Reading {
    if (ownServices.test(this.#path)) return;
    const method = this.#findMethod();
    for (let isFirst = true; ; isFirst = false) {
      if ((yield* body.peek(1)).readUInt8() > 1) return yield* reportDamage(body);
      const prefix = yield* body.take(prefixBytes);
      const [isCompressed, size] = [prefix.readUInt8() === 1, prefix.readUInt32BE(1)];
      const { label, exchange } = this.#contextOf(method, side, isFirst);
      if (size > maxMessageBytes) {
        body.emit({ obstacle: tooLarge, label, exchange });
        yield* body.pass(size);
        continue;
      }
      const bytes = yield* body.take(size);
      try {
        const json = decode(isCompressed ? decompress(bytes, headers) : bytes, headers, method, side);
        body.emit({ json, label, exchange });
      } catch (error) {
        if (!(error instanceof UnreadableError)) throw error;
        body.emit({ obstacle: error.obstacle, label, exchange });
      }
    }
  }

  /** Without a definition, a call counts as unary until a second message shows that it is not. */
  #contextOf(method: Method | Obstacle, side: Side, isFirst: boolean): Pick<Payload, 'label' | 'exchange'> {
    const name = this.#path.slice(this.#path.lastIndexOf('/') + 1);
    const { caller, callee }: Partial<Method> = 'seen' in method ? {} : method;
    const isUnary = isFirst && !caller?.isStream && !callee?.isStream;
    const exchange = isUnary ? { number: this.#id, isResponse: side === 'callee' } : undefined;
    if (side === 'caller') return { label: name, exchange };
    if (isFirst && !callee?.isStream) return { label: replyLabel(name), exchange };
    // A server's stream may also carry Raft's requests, so its type has to say what they are.
    return { label: `${name} ${callee?.type.name ?? 'stream'}` };
  }
}

/** Any byte may complete a message, so the first of each piece counts. */
function* reportDamage(body: Input): Reading {
  for (;;) {
    const piece = yield* body.takeSome();
    body.emit({ obstacle: damaged }, piece.length - 1);
  }
}

function decompress(bytes: Buffer, { encoding }: Headers): Buffer {
  if (encoding !== 'gzip' && encoding !== 'deflate') throw new UnreadableError(unknownCompression);
  try {
    return unzipSync(bytes, { maxOutputLength: maxMessageBytes });
  } catch (error) {
    throw new UnreadableError(
      (error as NodeJS.ErrnoException).code === 'ERR_BUFFER_TOO_LARGE' ? tooLarge : damaged,
    );
  }
}

function decode(bytes: Buffer, { contentType }: Headers, method: Method | Obstacle, side: Side): Json {
  // A custom serializer need not change the content type. In protobuf, a bracket would begin a group, which is obsolete.
  const mayBeJson = contentType.includes('json') || /[[{]/.test(bytes.toString('latin1', 0, 1));
  const json = mayBeJson ? parseJson(bytes.toString()) : undefined;
  if (isDeeperThan(maxNesting, json)) throw new UnreadableError(tooDeep);
  if (json !== undefined) return json;
  if (!protobufContentType.test(contentType)) throw new UnreadableError(unknownCodec);
  if ('seen' in method) throw new UnreadableError(method);
  return decodeProtobuf(bytes, method[side].type);
}

function isDeeperThan(levels: number, json: Json | undefined): boolean {
  if (typeof json !== 'object' || json === null) return false;
  return levels === 0 || Object.values(json).some((member) => isDeeperThan(levels - 1, member));
}
