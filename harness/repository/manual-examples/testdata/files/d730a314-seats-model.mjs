// seats-model.mjs
import { illegal, legal } from 'faultline';

export default {
  keyed: true, // each show is a separate object
  init: () => 0,
  step(sold, { f, value }, result) {
    const wrong = () => illegal(() => `${sold} seats were sold`);
    if (f === 'count') return result === undefined || result.value === sold ? legal(sold) : wrong();
    const fits = sold + value <= 10;
    if (result !== undefined && result.value !== fits) return wrong();
    return legal(fits ? sold + value : sold);
  },
  isObserver: ({ f }) => f === 'count',
};
