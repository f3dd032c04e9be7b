// seats.mjs
const show = (n) => `show${Math.floor(n / 5)}`;

export default ({ mix, fromFunction, stream }) => ({
  object: 'seats',
  generator: mix(
    stream,
    fromFunction((n) => ({ f: 'book', key: show(n), value: 3 + (n % 2) })),
    fromFunction((n) => ({ f: 'count', key: show(n) })),
  ),
  reads: ['count'],
  answers: ['book'],
  required: ['book', 'count'],
  checker: { checker: 'linearizable', model: './seats-model.mjs' },
});
