// order-check.mjs
import assert from 'node:assert/strict';
import { randomInt } from 'node:crypto';
import { test } from 'node:test';

test('an order is listed', async () => {
  const id = randomInt(1e9);
  await fetch(`${process.env.BASE_URL}/orders/${id}`, { method: 'POST' });
  const orders = await (await fetch(`${process.env.BASE_URL}/orders`)).json();
  assert.ok(orders.includes(id));
});
