import { expect, it } from 'vitest';
import { storeSearch } from './store-search.ts';

const faultsWith = async (options: { except?: string; nemesis?: string }) =>
  (await storeSearch({ system: 'etcd', env: 'docker', workload: 'register', ...options })).faults;

it('--except removes faults from the default ones', async () => {
  const all = await faultsWith({});
  expect(all).toEqual(expect.arrayContaining(['kill', 'power', 'partition']));
  expect(await faultsWith({ except: 'kill,power' })).toEqual(
    all.filter((fault) => fault !== 'kill' && fault !== 'power'),
  );
});

it('--nemesis selects a fault that the configuration leaves out', async () => {
  expect(await faultsWith({ except: 'kill', nemesis: 'kill' })).toEqual(['kill']);
});

it('--except rejects an unknown fault', async () => {
  await expect(faultsWith({ except: 'kil' })).rejects.toThrow(/^--except: .*kil.*kill/);
});
