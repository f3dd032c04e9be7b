// kept-adds.mjs
/** A read has every element whose add completed before the read began. @type {import('faultline').Checker} */
export default {
  name: 'kept-adds',
  async check(history) {
    const added = []; // acknowledged elements, in order
    const addedBefore = new Map(); // by process: how many of them preceded its current call
    let checked = 0;
    for (const { process, type, f, value } of history) {
      if (type === 'invoke') addedBefore.set(process, added.length);
      if (type === 'ok' && f === 'add') added.push(value);
      if (type !== 'ok' || f !== 'read') continue;
      const found = new Set(Array.isArray(value) ? value : []);
      const expected = added.slice(0, addedBefore.get(process));
      const lost = expected.filter((element) => !found.has(element));
      if (lost.length > 0) return { validity: 'invalid', summary: `lost: ${lost}` };
      if (expected.length > 0) checked++;
    }
    if (checked === 0) return { validity: 'unknown', summary: 'no read followed an add' };
    return { validity: 'valid', summary: `${checked} reads had all earlier adds` };
  },
};
