// The libraries that only some protocols need. They are loaded on first use, and synchronously, so that a simulated run does not wait.

import { createRequire } from 'node:module';
import type * as MessagePack from '@msgpack/msgpack';
import type * as Protobuf from 'protobufjs';
import { scriptPath } from '../core/process/script-path.ts';

interface Libraries {
  readonly protobuf: typeof Protobuf;
  readonly msgpack: typeof MessagePack;
  /** It has no type declarations. */
  readonly hpack: unknown;
}

const loaded: { -readonly [Name in keyof Libraries]?: Libraries[Name] } = {};

export function library<Name extends keyof Libraries>(name: Name): Libraries[Name] {
  loaded[name] ??= createRequire(import.meta.url)(scriptPath(`vendor/wires/${name}.cjs`)) as Libraries[Name];
  return loaded[name] as Libraries[Name];
}
