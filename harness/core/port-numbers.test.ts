import { expect, it } from 'vitest';
import { portNumbers } from './port-numbers.ts';

it.each([
  [{}, [7000, 7001, 7002]],
  [{ client: 7002 }, [7002, 7001, 7003]],
  [{ client: 7001, admin: 7003 }, [7001, 7004, 7003]],
])('ports avoid the fixed numbers %j', (fixed, numbers) => {
  expect([...portNumbers(['client', 'peer', 'admin'], fixed).values()]).toEqual(numbers);
});
