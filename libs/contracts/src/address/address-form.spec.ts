import { expect, it } from '@jest/globals';
import { errorsOf, recipientOf, rowsOf, type Field, type Typed } from './address-form.js';
import { addressFormatOf, countryCodes } from './countries.js';
import { postalCodeOf } from './postal-code.js';

const rows = (typed: Typed, language = 'en') => rowsOf('address', typed, language);
const errorOf = (field: Field, text: string, country = 'DE') =>
  errorsOf(rows({ country }), { country, [field]: text })[field];

it.each([
  ['DE', 'en', 'lines postalCode city phone?'],
  ['US', 'en', 'lines city region postalCode phone?'],
  ['CN', 'zh-CN', 'region city lines postalCode? phone'],
  ['CN', 'en', 'lines city region postalCode? phone'],
  ['HK', 'en', 'lines city region phone?'],
  ['SG', 'en', 'lines postalCode phone?'],
])('asks for an address in %s, in %s, with %s', (country, language, fields) => {
  const requested = rows({ country }, language).map(({ field, isOptional }) => field + (isOptional ? '?' : ''));
  expect(requested.join(' ')).toBe(`country name ${fields} mail?`);
});

it.each<[Field, string]>([
  ['mail', 'anna@gmail,com'],
  ['mail', 'anna@gmail'],
  ['mail', 'anna@gmail..com'],
  ['phone', 'abc'],
  ['phone', '123'],
  ['postalCode', '1067'],
  ['postalCode', '010670'],
  ['postalCode', 'F-75001'],
  ['postalCode', 'D-'],
])('catches the %s %s', (field, text) => {
  expect(errorOf(field, text)).toBe('invalid');
});

it.each<[Field, string, string]>([
  ['mail', " o'neil+shop@mail.example.co.uk ", 'DE'],
  ['mail', '王@例子.中国', 'DE'],
  ['phone', '+49 (0)30 123456-12', 'DE'],
  ['phone', '(415) 555-0100 ext. 12', 'DE'],
  ['phone', '１３８ 0013 8000', 'DE'],
  ['phone', '\u202A+44 7700 900123\u202C', 'DE'],
  ['phone', '٠٤٠ ٧٦٥٤٣٢١', 'DE'],
])('accepts the %s %s', (field, text, country) => {
  expect(errorOf(field, text, country)).toBeUndefined();
});

it.each([
  ['PL', '00950', '00-950'],
  ['PT', '1100 148', '1100-148'],
  ['LV', '1050', 'LV-1050'],
  ['AT', 'A-6020', '6020'],
  ['DE', 'd 10115', '10115'],
  ['CH', 'CH-3011', '3011'],
  ['NL', 'NL-1012ab', '1012 AB'],
  ['GB', 'sw1a1aa', 'SW1A 1AA'],
  ['GB', 'm11ae', 'M1 1AE'],
  ['CZ', '11000', '110 00'],
  ['JP', '〒１５４－００２３', '154-0023'],
  ['US', '950141234', '95014-1234'],
  ['MT', 'VLT 1117', 'VLT 1117'],
  ['IE', 'd02x285', 'D02 X285'],
  ['SV', '1101', 'CP 1101'],
])('in %s, takes the postal code %s, and sends %s', (country, postalCode, sent) => {
  const typed = { country, postalCode };
  expect(errorOf('postalCode', postalCode, country)).toBeUndefined();
  expect(recipientOf(rows(typed), typed, []).postalCode).toBe(sent);
});

it('in every country, leaves the example of a postal code as it is, and finds it without its separators', () => {
  const changed = countryCodes.filter((country) => {
    const { postalExample = '1' } = addressFormatOf(country);
    return [postalExample, postalExample.replaceAll(/[ -]/g, '')].some(
      (text) => postalCodeOf(text, country) !== postalExample,
    );
  });
  expect(changed).toEqual([]);
});

it('in every country, accepts the example of a postal code, and sends all that the API needs', () => {
  const invalid = countryCodes.filter((country) => {
    const { postalExample: postalCode = '1' } = addressFormatOf(country);
    const typed = { country, name: 'A', lines: 'B', city: 'C', region: 'D', phone: '123456', postalCode };
    const { lines, city } = recipientOf(rows(typed), typed, []);
    return Object.keys(errorsOf(rows(typed), typed)).length > 0 || !lines || !city;
  });
  expect(invalid).toEqual([]);
});

it.each([
  ['US', 'CA', '1 Loop', 'CA'],
  ['US', 'california', '1 Loop', 'CA'],
  ['CN', '44', '科技路1号', '广东省'],
  ['CN', '44', '1 Keji Road', 'Guangdong Sheng'],
  ['DE', 'CA', '1 Loop', undefined],
])('in %s, sends the region %s of the street %s as %s', (country, region, lines, sent) => {
  const typed = { country, region, lines, city: '' };
  const regions = [
    { code: 'CA', name: 'California' },
    { code: '44', name: '广东省', latin: 'Guangdong Sheng' },
  ];
  expect(recipientOf(rows(typed), typed, regions).region).toBe(sent);
});
