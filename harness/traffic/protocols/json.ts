// JSON objects with any framing between them.

import type { Input, Reading } from '../input.ts';
import type { Protocol } from '../protocol.ts';
import { JsonScanner } from './json/json-scanner.ts';

export const json: Protocol = {
  name: 'JSON',
  carries: 'json',
  recognizes: () => true,
  decoder: () => readObjects,
};

function* readObjects(input: Input): Reading {
  const scanner = new JsonScanner();
  for (;;) {
    const bytes = yield* input.takeSome();
    for (const { payload, end } of scanner.push(bytes)) input.emit(payload, bytes.length - end);
  }
}
