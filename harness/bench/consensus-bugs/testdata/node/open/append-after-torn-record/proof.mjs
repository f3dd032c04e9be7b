export const options = { nodes: 3, rate: 30 };

export async function scenario({
  nodes, leader, write, read, sleep, powerOff, powerOn, slowDownDisk, speedUpDisk,
}) {
  for (let round = 1; round <= 6; round++) {
    await write(nodes, 'x', round);
    const head = await leader();
    // A long key makes the unsynced record span several sectors.
    await slowDownDisk(nodes);
    const torn = write(head, 'y'.repeat(9000), round);
    await sleep(20);
    await powerOff(nodes);
    await torn;
    await powerOn(nodes);
    await speedUpDisk();
    await read(nodes, 'x');
  }
}
