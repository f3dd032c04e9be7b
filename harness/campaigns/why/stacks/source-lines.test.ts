import { describe, expect, it } from 'vitest';
import { withSource } from './source-lines.ts';

describe('the source line of a frame', () => {
  const frameIn = (file: string) => ({ function: 'main', file, line: 2, isOwn: true as const });

  it('is quoted from a file in the project, unless that changed after the build', () => {
    const file = 'harness/cli/end-to-end/testdata/buggy-stores/store.go';
    const frame = { ...frameIn(`${process.cwd()}/${file}`), line: 1 };
    expect(withSource(frame, Infinity)).toEqual({
      ...frame,
      file,
      source: expect.stringMatching(/^\/\/|^package/),
    });
    expect(withSource(frame, 0)).toEqual({ ...frame, file });
  });

  it.each(['/nonexistent/main.go', `/${'x'.repeat(300)}/main.go`])(
    'is left out if the path cannot be read: %#',
    (file) => {
      expect(withSource(frameIn(file), Infinity)).toEqual(frameIn(file));
    },
  );
});
