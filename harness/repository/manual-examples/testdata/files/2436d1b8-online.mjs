// online.mjs
import { OnlineChecker, register } from 'faultline';

const online = new OnlineChecker(register());
online.append({ index: 0, time: 0, type: 'invoke', process: 0, f: 'read', key: 'k' });
online.append({ index: 1, time: 1, type: 'ok', process: 0, f: 'read', key: 'k', value: 5 });
console.log(online.verdict().validity);
