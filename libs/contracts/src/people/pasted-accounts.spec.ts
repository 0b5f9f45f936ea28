import { describe, expect, it } from '@jest/globals';
import { accountsInLine, accountsInValue, exactAccount, lineOfAccount } from './pasted-accounts.js';

const ann = 'ann@a.example';
const bo = 'bo@b.example';

describe.each([
  ['a value', accountsInValue],
  ['a line', accountsInLine],
])('%s', (_, read) => {
  it.each([
    `Ann Lee <${ann}>`,
    `Ann<${ann}>`,
    `<${ann}>`,
    `"Lee, Ann" <${ann}>`,
    `"Lee; \\"Ann\\"" <${ann}>`,
    `Lee, Ann <${ann}>`,
    `van der Lee, Ann (Sales) <${ann}>;`,
    `'Ann O'Lee' <${ann}>`,
    `Änne 李 <${ann}>`,
    `=?utf-8?q?=C3=84nne?= <${ann}>`,
    `"${bo}" <${ann}>`,
    `${bo} <${ann}>`,
    `Ann @ Shop <${ann}>`,
    `Ann Lee (${ann})`,
    `${ann} (Ann Lee)`,
    `Ann Lee [mailto:${ann}]`,
    `Ann Lee <${ann}<mailto:${ann}>>`,
    `[${ann}](mailto:${ann})`,
    'MAILTO:ann%40a.example?subject=Hi',
    `Ann Lee &lt;${ann}&gt;`,
    `安＜${ann}＞；`,
    `\u202AAnn\u00A0Lee <${ann}>\u202C`,
    `To: ${ann}`,
    `'${ann}'`,
    `"Ann Lee <${ann}>"`,
    `Ann\tLee\t${ann}`,
    ` ${ann} `,
    `${ann},`,
    `${ann}.`,
  ])('has one account in %j', (text) => expect(read(text)).toEqual([ann]));

  it.each([
    `${ann};${bo}`,
    `${ann}, ${bo}, ${ann}`,
    `${ann} ${bo}`,
    `${ann}\r\n${bo}`,
    `${ann}、${bo}`,
    `'${ann}'; '${bo}'`,
    `Lee, Ann <${ann}>; García Wu, Bo Li <${bo}>`,
    `"Lee, Ann" <${ann}>, Bo Wu <${bo}>,`,
    `Ann <${ann}> Bo <${bo}>`,
    `Resellers: ${ann}, ${bo};`,
    `mailto:${ann},${bo}`,
  ])('has two accounts in %j', (text) => expect(read(text)).toEqual([ann, bo]));

  it('keeps IDs among addresses, and converts international domains', () => {
    expect(read(`auth0|5f7c; cy, Ann <ann@müller.example>`)).toEqual(['auth0|5f7c', 'cy', 'ann@xn--mller-kva.example']);
  });

  it.each([
    `Ann Lee; Bo Wu <${bo}>`,
    `Ann Lee, Bo Wu <${bo}>`,
    `Bo Wu <${bo}>; Ann`,
    `Ann Lee <${ann}`,
    `Ann Lee ${ann}`,
    `Ann <ann at a.example>; ${bo}`,
    `Ann <ann@>; ${bo}`,
    `${bo}; ann@a.exa…`,
    '李 <李@a.example>',
    `mailto:${ann}?cc=${bo}`,
  ])('is refused as a whole if someone would be missed: %j', (text) => expect(read(text)).toBeNull());

  it.each([
    'Ann.Lee+x@A.example',
    "o'lee@a.example",
    'auth0|1 2',
    'tenant;user7',
    'CN=Ann Lee, OU=Shop',
    `CN=Ann Lee, E=${ann}`,
    `samlp|Acme Inc|${ann}`,
    'sip:+4915110000001@ims.example;user=phone',
    'ann_a.example#EXT#@shop.onmicrosoft.com',
    '"ann lee"@a.example',
    '@ann:matrix.example',
  ])('keeps the ID %j', (id) => expect(read(id)).toEqual([id]));
});

it.each(['Lee, Ann', '1001 a', `tenant;${ann}`, `bo ${ann}`, '<ann>', 'exact:ann', ' "(;<?@A[ '])(
  'a value keeps the ID %j, which a line might not',
  (id) => expect(accountsInValue(id)).toEqual([id]),
);

it.each([' 1001; 1002', '1001;1002', '17,18', '1001 1002', '7 8', '1001\t1002', 'ann; bo', 'ann, bo', '1001;'])(
  'a value is refused if it could be one ID or several: %j',
  (text) => expect(accountsInValue(text)).toBeNull(),
);

it('a line can list plain IDs, but not names', () => {
  expect(accountsInLine('1001;1002, shop-3\tauth0|5f7c 1005;')).toEqual([
    '1001',
    '1002',
    'shop-3',
    'auth0|5f7c',
    '1005',
  ]);
  expect(['Ann Lee; Bo Wu', 'Lee, Ann', 'Ann Lee', 'Ann Lee; Team 7', '李'].map(accountsInLine)).toEqual(
    Array(5).fill(null),
  );
});

it.each([
  ann,
  `Bo <${ann}>`,
  `${ann};${bo}`,
  `Bo <${ann}`,
  `exact:<${ann}>`,
  'exact:ann',
  'Lee, Ann',
  '1001;1002',
  '@ann.lee',
])('the ID %j can still be named exactly', (id) => {
  expect(accountsInValue(exactAccount(id))).toEqual([id]);
  expect(accountsInLine(lineOfAccount(id))!.flatMap(accountsInValue)).toEqual([id]);
});

it.each(['bad@@x', 'ann@', 'ann@.example', 'ann@shop..example'])(
  '%s is a typo, unless it is marked as exact',
  (text) => {
    expect([accountsInValue(text), accountsInLine(text), accountsInLine(`bo@b.example; ${text}`)]).toEqual([
      null,
      null,
      null,
    ]);
    expect(accountsInValue(`exact:${text}`)).toEqual([text]);
  },
);

it.each(['1001', 'ann', 'cust_8f3-A', 'auth0|5f7c', 'gid://shop/Customer/7', 'ann@tenant', '@ann', 'a..b', 'oX_9-k=='])(
  'the ordinary ID %s needs no mark',
  (id) => expect([accountsInValue(id), accountsInLine(id)]).toEqual([[id], [id]]),
);
