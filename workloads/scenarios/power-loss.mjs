// An acknowledged write must survive a power loss of all nodes at once.
export async function scenario({ nodes, startWorkload, powerOff, powerOn, write, read }) {
  await startWorkload();
  for (let round = 1; round <= 3; round++) {
    await write(nodes, 'x', round);
    await powerOff(nodes);
    await powerOn(nodes);
    await read(nodes, 'x');
  }
}
