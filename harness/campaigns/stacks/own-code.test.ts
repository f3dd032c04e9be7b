import { expect, it } from 'vitest';
import { isOwnGoCode, isOwnNativeCode } from './own-code.ts';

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
