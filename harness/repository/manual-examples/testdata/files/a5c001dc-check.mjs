// check.mjs
import { budget, casRegister, check, History } from 'faultline/checker';

const history = History.of([
  { time: 0, type: 'invoke', process: 0, f: 'write', key: 'k', value: 1 },
  { time: 1, type: 'ok', process: 0, f: 'write', key: 'k', value: 1 },
  { time: 2, type: 'invoke', process: 1, f: 'read', key: 'k' },
  { time: 3, type: 'ok', process: 1, f: 'read', key: 'k' },
]);
const result = await check(history, casRegister(), budget({ timeMs: 60_000 }));
console.log(result.validity, result.counterexamples?.length);
