import { expect, it } from 'vitest';
import { imageCommand, parseImageConfig } from './image-config.ts';

const words = (text: string) => text.split(' ').filter(Boolean);

it.each([
  ['/store', 'serve', '', '/store serve'],
  ['/store', 'serve', '-p 1', '/store -p 1'],
  ['/store', '', '/store -p 1', '/store -p 1'],
  ['/bin/store serve', '', 'store repair', '/bin/store repair'],
  ['/bin/store', '', '/data/store', '/bin/store /data/store'],
  ['entrypoint.sh', 'redis-server', 'redis-server -p 1', 'entrypoint.sh redis-server -p 1'],
  ['tini -- /store', '', 'store -p 1', 'tini -- /store -p 1'],
  ['tini --', '/store', '-p 1', 'tini -- /store -p 1'],
  ['', '/opt/etcd', 'etcd -p 1', '/opt/etcd -p 1'],
  ['', '/opt/etcd', '-p 1', '/opt/etcd -p 1'],
  ['', '/opt/etcd', 'other -p 1', 'other -p 1'],
])('ENTRYPOINT [%s], CMD [%s] and the arguments [%s] run %s', (entrypoint, cmd, args, expected) => {
  const config = parseImageConfig({ Entrypoint: words(entrypoint), Cmd: words(cmd) });
  expect(imageCommand(config, words(args)).argv).toEqual(words(expected));
});

it.each([
  ['', 'sh -c store', '', true],
  ['entrypoint.sh', 'redis-server', 'redis-server -p 1', true],
  ['', '/opt/etcd', '-p 1', true],
  ['', '/opt/etcd', 'other -p 1', undefined],
  ['', 'bash', 'bash -c store', undefined],
  ['entrypoint.sh', 'node', '/bin/sh -c store', undefined],
])(
  'ENTRYPOINT [%s], CMD [%s] and the arguments [%s] stop as a container: %s',
  (entrypoint, cmd, args, is) => {
    const config = parseImageConfig({ Entrypoint: words(entrypoint), Cmd: words(cmd) });
    expect(imageCommand(config, words(args)).isContainer).toBe(is);
  },
);

it.each([
  ['SIGINT', 2],
  ['winch', 28],
  ['3', 3],
  ['SIGRTMIN+3', 37],
  ['SIGNONE', undefined],
])('reads STOPSIGNAL %s', (StopSignal, number) => {
  expect(parseImageConfig({ StopSignal }).stopSignal).toBe(number);
});
