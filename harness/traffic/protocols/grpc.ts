// gRPC over HTTP/2 without TLS. Any other HTTP/2 body is searched for JSON.

import type { Protocol } from '../protocol.ts';
import { Call } from './grpc/call.ts';
import { beginsHttp2, Http2Connection } from './grpc/http2.ts';
import { findMethod } from './grpc/methods.ts';
import { json } from './json.ts';

const grpcContentType = /^application\/grpc(?:$|[+;])/;

export const grpc: Protocol = {
  name: 'gRPC',
  recognizes: beginsHttp2,
  decoder(project, tunnel) {
    const connection = new Http2Connection((id, { path, contentType }) => {
      if (!grpcContentType.test(contentType)) return json.decoder(project, tunnel);
      const call = new Call(id, path, () => findMethod(project, path));
      return (body, side, headers) => call.read(body, side, headers);
    });
    return (input, side) => connection.read(input, side);
  },
};
