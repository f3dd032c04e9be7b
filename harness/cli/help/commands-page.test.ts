import { join } from 'node:path';
import { expect, it } from 'vitest';
import { root } from '../../repository/documents.fixture.ts';
import { renderCommandsPage } from './commands-page.fixture.ts';

it('the reference of commands equals the tables behind --help (vitest --update rewrites it)', async () => {
  await expect(renderCommandsPage()).toMatchFileSnapshot(join(root, 'docs/reference/commands.md'));
});
