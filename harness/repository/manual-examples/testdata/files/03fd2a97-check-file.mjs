// check-file.mjs
import { budget, check, readHistoryFile, register } from 'faultline/checker';

for (const assume of [[], ['errors-are-answers']]) {
  const { history } = await readHistoryFile('lookup.csv', { assume });
  const result = await check(history, register(), budget({ timeMs: 60_000 }));
  console.log(result.validity);
}
