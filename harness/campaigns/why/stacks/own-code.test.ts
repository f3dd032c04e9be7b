import { expect, it } from 'vitest';
import { isOwnGoCode, isOwnNativeCode, missingLinesText } from './own-code.ts';

const trimmed = 'github.com/me/kv/cmd/kv/main.go';

it.each([
  ['main.(*server).get', '/src/main.go', '/src/main.go', true],
  ['kv/raft.(*Node).step', '/src/raft/node.go', '/src/main.go', true],
  ['github.com/me/kv/raft.step', '/src/raft/node.go', '/src/main.go', true],
  ['github.com/me/kv/raft.step', 'github.com/me/kv/raft/node.go', trimmed, true],
  ['main.keys[go.shape.*github.com/a/b.T]', '/src/main.go', '/src/main.go', true],
  ['net/http.(*conn).serve', 'net/http/server.go', trimmed, false],
  ['go.uber.org/zap.(*Logger).Info', 'go.uber.org/zap@v1.2.0/logger.go', trimmed, false],
  ['google.golang.org/grpc.Dial', 'google.golang.org/grpc/clientconn.go', trimmed, false],
  ['github.com/a/b.F', '/src/vendor/github.com/a/b/b.go', '/src/main.go', false],
])('%s in %s, with main in %s: %s', (name, file, mainFile, expected) => {
  expect(isOwnGoCode({ function: name, file }, mainFile)).toBe(expected);
});

it.each([
  ['apply', '/src/raft.c', '/usr/lib/libraft.so.3', true],
  ['fflush', './libio/iofflush.c', '/usr/lib/x86_64-linux-gnu/libc.so.6', false],
  ['std::vector<int>::at', '/usr/include/c++/12/bits/stl_vector.h', '/bin/store', false],
  ['<std::fs::File as std::io::Write>::write', '/rustc/1a2b/library/std/src/fs.rs', '/bin/store', false],
])('%s in %s of %s: %s', (name, file, library, expected) => {
  expect(isOwnNativeCode({ function: name, file }, library)).toBe(expected);
});

it.each([
  ['/home/me/bin/store', false, true],
  ['/usr/local/bin/store', false, true],
  ['/home/me/bin/store', true, false],
  ['/image/bin/grep', false, false],
  ['/usr/bin/redis-server', false, false],
  ['/image/lib/ld-musl-x86_64.so.1', false, false],
  ['/image/lib/libc.so.6', false, false],
])('%s, with debug information: %s, gets the advice to use -g: %s', (path, debugInfo, expected) => {
  expect(missingLinesText(path, { debugInfo, names: false }).includes('with -g')).toBe(expected);
});
