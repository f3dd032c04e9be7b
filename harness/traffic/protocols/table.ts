// The protocols that can be read, in the order in which they are tried. The last one takes any connection.

import type { Protocol } from '../protocol.ts';
import { gob } from './gob.ts';
import { grpc } from './grpc.ts';
import { hashicorp } from './hashicorp.ts';
import { http } from './http.ts';
import { json } from './json.ts';
import { rafthttp } from './rafthttp.ts';
import { tls } from './tls.ts';

export const protocols: readonly Protocol[] = [tls, grpc, rafthttp, http, hashicorp, gob, json];
