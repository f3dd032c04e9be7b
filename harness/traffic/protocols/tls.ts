// TLS is recognized only to say why nothing can be read.

import { UnreadableError } from '../payload.ts';
import { beginsWith, type Protocol } from '../protocol.ts';

const handshakeRecord = '\x16\x03';
const recordHeaderBytes = 5;
const clientHello = 1;

export const tls: Protocol = {
  name: 'TLS',
  recognizes(first, side) {
    if (side === 'callee') return false;
    const isHello = beginsClientHello(first);
    // On a shared port, one byte may name the protocol first.
    return isHello === false ? beginsClientHello(first.subarray(1)) : isHello;
  },
  decoder: () => () => {
    throw new UnreadableError({ seen: 'TLS records', remedy: 'turn off TLS between the nodes' });
  },
};

function beginsClientHello(bytes: Buffer): boolean | undefined {
  if (beginsWith(bytes, handshakeRecord) === false) return false;
  return bytes.length > recordHeaderBytes ? bytes[recordHeaderBytes] === clientHello : undefined;
}
