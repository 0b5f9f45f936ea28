import { expect, it } from '@jest/globals';
import { faultsOf, recipientOf, rowsOf, type Field, type Typed } from './address-form.js';
import { addressFormatOf, countryCodes } from './countries.js';

const rows = (typed: Typed, language = 'en') => rowsOf('address', typed, language);
const faultOf = (field: Field, text: string, country = 'DE') =>
  faultsOf(rows({ country }), { country, [field]: text })[field];

it.each([
  ['DE', 'en', 'lines postalCode city phone?'],
  ['US', 'en', 'lines city region postalCode phone?'],
  ['CN', 'zh-CN', 'region city lines postalCode? phone'],
  ['CN', 'en', 'lines city region postalCode? phone'],
  ['HK', 'en', 'lines city region phone?'],
  ['SG', 'en', 'lines postalCode phone?'],
])('asks for an address in %s, in %s, with %s', (country, language, fields) => {
  const asked = rows({ country }, language).map(({ field, isOptional }) => field + (isOptional ? '?' : ''));
  expect(asked.join(' ')).toBe(`country name ${fields} mail?`);
});

it.each<[Field, string]>([
  ['mail', 'anna@gmail,com'],
  ['mail', 'anna@gmail'],
  ['mail', 'anna@gmail..com'],
  ['phone', 'abc'],
  ['phone', '123'],
  ['postalCode', '1067'],
  ['postalCode', '010670'],
])('catches the %s %s', (field, text) => {
  expect(faultOf(field, text)).toBe('invalid');
});

it.each<[Field, string, string]>([
  ['mail', " o'neil+shop@mail.example.co.uk ", 'DE'],
  ['mail', '王@例子.中国', 'DE'],
  ['phone', '+49 (0)30 123456-12', 'DE'],
  ['phone', '(415) 555-0100 ext. 12', 'DE'],
  ['phone', '１３８ 0013 8000', 'DE'],
  ['phone', '\u202A+44 7700 900123\u202C', 'DE'],
  ['phone', '٠٤٠ ٧٦٥٤٣٢١', 'DE'],
  ['postalCode', 'ls1 4ap', 'GB'],
  ['postalCode', 'CH-3011', 'CH'],
])('accepts the %s %s', (field, text, country) => {
  expect(faultOf(field, text, country)).toBeUndefined();
});

it('in every country, accepts the example of a postal code, and sends all that the API needs', () => {
  const faulty = countryCodes.filter((country) => {
    const { postalExample: postalCode = '1' } = addressFormatOf(country);
    const typed = { country, name: 'A', lines: 'B', city: 'C', region: 'D', phone: '123456', postalCode };
    const { lines, city } = recipientOf(rows(typed), typed, []);
    return Object.keys(faultsOf(rows(typed), typed)).length > 0 || !lines || !city;
  });
  expect(faulty).toEqual([]);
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
