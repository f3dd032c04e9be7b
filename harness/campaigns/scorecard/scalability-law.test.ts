import { expect, it } from 'vitest';
import { bestClients, fitScalability, lawText, rateBy } from './scalability-law.ts';

const counts = [1, 2, 4, 8, 16, 32, 64];

it.each([
  { rate: 500, contention: 0.03, coherency: 0.0004 },
  { rate: 500, contention: 0.03, coherency: 0 },
  { rate: 500, contention: 0, coherency: 0.001 },
])('finds the law behind exact rates: %j', (law) => {
  const found = fitScalability(counts.map((clients) => ({ clients, perSecond: rateBy(law, clients) })));
  expect(found?.rate).toBeCloseTo(law.rate, 3);
  expect(found?.contention).toBeCloseTo(law.contention, 6);
  expect(found?.coherency).toBeCloseTo(law.coherency, 6);
});

it('has no negative coefficient where the rate grows faster than the number of clients', () => {
  const law = fitScalability(counts.map((clients) => ({ clients, perSecond: clients ** 1.2 })));
  expect(law).toMatchObject({ contention: 0, coherency: 0 });
});

it('needs three numbers of clients', () => {
  expect(fitScalability([1, 1, 8].map((clients) => ({ clients, perSecond: clients })))).toBeUndefined();
});

it('says what the coefficients mean', () => {
  const law = { rate: 500, contention: 0.03, coherency: 0.0004 };
  expect(bestClients(law)).toBeCloseTo(49.2, 1);
  expect(lawText(law)).toContain('3 % of the work waits for other work');
  expect(lawText(law)).toContain('49 clients');
});
