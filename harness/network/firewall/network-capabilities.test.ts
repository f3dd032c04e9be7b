import { expect, test } from 'vitest';
import { abilities } from './network-capabilities.ts';

const firewall = { program: 'iptables-nft', drop: null, tcpReset: null, statistic: null };
const queues = { htb: null, tbf: null, netem: null, u32: null };

test('all faults are possible if everything works', () => {
  expect(Object.values(abilities([firewall, firewall], queues)).every((reason) => reason === null)).toBe(
    true,
  );
});

test('a fault is impossible if the kernel refuses it in one family', () => {
  const six = { ...firewall, program: 'ip6tables-nft', statistic: 'No chain/target/match by that name.' };
  expect(abilities([firewall, six], queues)).toMatchObject({
    drop: null,
    loss: 'ip6tables-nft cannot drop packets at random: No chain/target/match by that name.',
  });
});

test('without netem delays are impossible, but limits are not', () => {
  const reason = 'Error: Specified qdisc kind is unknown.';
  const netem = `the kernel has no netem: ${reason}`;
  expect(abilities([firewall], { ...queues, netem: reason })).toMatchObject({
    delay: netem,
    duplicate: netem,
    reorder: netem,
    limit: null,
  });
});
