import { expect, it } from 'vitest';
import { maskOf } from './mask-values.ts';

it.each([
  ['plum-42', 'AUTH plum-42 plum-42!', 'AUTH *** ***!'],
  ['redis://u:pl%40um@store/0', 'store: AUTH pl@um', 'store: AUTH ***'],
  ['Host=db;Pwd=p/l=um;X=1', 'p\0p/l=um\0', 'p\0***\0'],
  ['u:plum@tcp(db:1)/x', 'login plum.', 'login ***.'],
  ["serve --pass 'a b c'", 'GET /?p=a%20b%20c', 'GET /?p=***'],
  ['a"b\\c', '{"p":"a\\"b\\\\c"}', '{"p":"***"}'],
  ['pfläume', Buffer.from('<pfläume>').toString('latin1'), '<***>'],
  ['a-long-token', 'cut off: a-long-t', 'cut off: ***'],
  ['mysql -uroot -pplum42 shop', 'login plum42.', 'login ***.'],
  ['1', 'PUT /k1 1', 'PUT /k1 1'],
])('masks %s', (value, text, expected) => {
  expect(maskOf([value], ['store'])(text)).toBe(expected);
});
