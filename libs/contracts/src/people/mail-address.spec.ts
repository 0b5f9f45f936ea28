import { describe, expect, it } from '@jest/globals';
import { anyMailAddress, asciiAccountOf, parseMailAddress, parseTypedMailAddress } from './mail-address.js';

describe('parseMailAddress', () => {
  it.each([
    'r&d@shop.example',
    'a=b@shop.example',
    "o'dea@shop.example",
    'Ann.Lee+drop/1@a.b-c.example',
    '13800138000@163.com',
    'olga@xn--e1afmkfd.xn--80akhbyknj4f',
  ])('takes %s as it is', (address) => {
    expect(parseMailAddress(address)).toBe(address);
  });

  it.each([
    ['Ann@Shop.EXAMPLE', 'Ann@shop.example'],
    ['ann@MÜLLER.example', 'ann@xn--mller-kva.example'],
    ['ann@mu\u0308ller.example', 'ann@xn--mller-kva.example'],
    ['ann@straße.example', 'ann@xn--strae-oqa.example'],
    ['li@例子。中国', 'li@xn--fsqu00a.xn--fiqs8s'],
  ])('gives %s one ASCII form', (text, address) => {
    expect(parseMailAddress(text)).toBe(address);
    expect(parseMailAddress(address)).toBe(address);
  });

  it.each([
    '',
    'ann',
    '@shop.example',
    'ann@',
    'ann@shop..example',
    'ann@shop.example.',
    'ann@bob@shop.example',
    'ann@shop.example,bob@shop.example',
    'ann,bob@shop.example',
    'team:ann@shop.example;',
    'Ann <ann@shop.example>',
    '"ann"@shop.example',
    'ann(bob)@shop.example',
    'ann@[127.0.0.1]',
    'ann bob@shop.example',
    'ann@shop.example\n',
    'ann\n@shop.example',
    'ann@shop.example\r\nBcc: bob',
    'ann@müller.example\n',
    'ann@müller.example/bob',
    'ann@müller.example:25',
    'ann@müller%2Eexample',
    'ann@müller.example，bob.example',
    'ann@müller.example＠bob.example',
    'sip:+4930123@shop.example',
    `ann@${'ü.'.repeat(40)}example`,
    `${'a'.repeat(250)}@shop.example`,
  ])('refuses %j with any options', (text) => {
    expect([parseMailAddress(text), parseMailAddress(text, anyMailAddress)]).toEqual([null, null]);
  });

  it('refuses an encoded word, which may hide another recipient', () => {
    expect(parseMailAddress('=?utf-8?q?bob=40other.example=3e?=ann@shop.example', anyMailAddress)).toBeNull();
  });

  it.each([
    ['jörg@shop.example', 'allowsRareName'],
    ['\u212Aim@shop.example', 'allowsRareName'],
    ['ann..lee.@shop.example', 'allowsRareName'],
    ['bob%other.example@shop.example', 'allowsRareName'],
    ['other.example!bob@shop.example', 'allowsRareName'],
    [`${'a'.repeat(65)}@shop.example`, 'allowsRareName'],
    ['ann@localhost', 'allowsLocalHost'],
    ['ann@10.0.0.5', 'allowsLocalHost'],
  ])('takes %s only with %s', (text, option) => {
    expect([parseMailAddress(text), parseMailAddress(text, { [option]: true })]).toEqual([null, text]);
  });
});

it('a typed address may have wide letters, and blanks and invisible marks around it', () => {
  expect(parseTypedMailAddress(' \u202Aａｎｎ＠ｑｑ。ｃｏｍ\u202C\n')).toBe('ann@qq.com');
});

it('a listed account changes only if it is a mail address with other letters than ASCII', () => {
  const kept = ['auth0|5f7C', 'Ann@Shop.example', 'jörg'];
  expect(['Ann@müller.example', ...kept].map(asciiAccountOf)).toEqual(['Ann@xn--mller-kva.example', ...kept]);
});
