export const options = { nodes: 3 };

// The leader is removed while the other nodes forward writes to it.
export async function scenario({ leader, startWorkload, shrink, grow }) {
  await startWorkload();
  for (let round = 1; round <= 3; round++) {
    await shrink(await leader());
    await grow();
  }
}
