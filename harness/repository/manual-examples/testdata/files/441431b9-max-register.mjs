// max-register.mjs
import { assertModel, illegal, legal } from 'faultline';

/** Keeps the largest value that was written. @type {import('faultline').CustomModel<number>} */
const maxRegister = {
  keyed: true,
  init: () => 0,
  step(state, call, result) {
    if (call.f === 'write') return legal(Math.max(state, Number(call.value)));
    if (result === undefined || result.value === state) return legal(state);
    return illegal(() => `it read ${result.value} where the value was ${state}`);
  },
};
assertModel(maxRegister, {
  calls: [{ f: 'read' }, { f: 'write', value: 1 }, { f: 'write', value: 2 }],
  results: () => [{ value: 1 }, { value: 2 }],
});
export default maxRegister;
