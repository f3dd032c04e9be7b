import { expect, it } from 'vitest';
import { resolveUser } from './image-user.ts';

const passwd = 'root:x:0:0::/root:/bin/sh\ndb:x:70:71::/home/db:/bin/sh\n';
const group = 'db:x:71:\nssl:x:101:web,db\n';

it.each([
  ['', { uid: 0, gids: [0], home: '/root' }],
  ['db', { uid: 70, gids: [71, 101], home: '/home/db' }],
  ['70', { uid: 70, gids: [71, 101], home: '/home/db' }],
  ['db:ssl', { uid: 70, gids: [101], home: '/home/db' }],
  ['65532:65532', { uid: 65_532, gids: [65_532], home: '/' }],
  ['nobody', undefined],
  ['db:nogroup', undefined],
])('resolves USER "%s"', (spec, expected) => {
  expect(resolveUser(spec, passwd, group)).toEqual(expected);
});
