export async function scenario({ nodes, leader, write, cut, delete: remove, heal, read }) {
  for (let round = 1; round <= 10; round++) {
    const key = `kept-${round}`;
    const leader1 = await leader();
    await write(nodes, key, 13);
    await cut(leader1);
    const leader2 = await leader();
    await remove(nodes.filter((node) => node !== leader1), key);
    await heal();
    await cut(leader2);
    await heal();
    const leader3 = await leader();
    await read(leader3, key);
  }
}

export const options = {
  "workload": "register",
  "nodes": 3,
  "rate": 100,
  "timeLimitMs": 240000,
};

export const finding = {
  "format": 1,
  "violation": "cut n2 from n1 and n3 while n2 leads, write 47 at n3, heal the network, cut n3 from n1 and n2 while n3 leads, heal the network, read nothing at n2: a stale read",
  "kinds": [ "stale-read" ],
  "failedOn": "2027-01-09",
  "test": "faultline test ./faultline-findings/stale-read.mjs --env sim --mutant vote-without-log-check --warm-up 3333ms",
  "seed": 1,
  "tries": 5,
  "reproduced": { "failures": 11, "runs": 11 },
};
