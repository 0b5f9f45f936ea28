import { expect, it } from '@jest/globals';
import type { Recipient } from '../people/recipient.js';
import { addressLines } from './address-lines.js';
import { countryCodes } from './countries.js';

const at = (country: string, city: string, postalCode?: string, region?: string, street = '1 Main St'): Recipient => ({
  name: 'Ann',
  lines: [street],
  city,
  country,
  ...(postalCode && { postalCode }),
  ...(region && { region }),
});

it.each<[Recipient, string]>([
  [at('DE', 'Dresden', '01067'), 'Ann|1 Main St|01067 Dresden|Germany'],
  [at('DE', 'Dresden', '01067', 'Saxony'), 'Ann|1 Main St|01067 Dresden|Saxony|Germany'],
  [at('US', 'Cupertino', '95014', 'CA'), 'Ann|1 Main St|Cupertino, CA 95014|United States'],
  [at('US', 'Cupertino', '95014'), 'Ann|1 Main St|Cupertino 95014|United States'],
  [at('GB', 'Leeds', 'LS1 4AP'), 'Ann|1 Main St|Leeds|LS1 4AP|United Kingdom'],
  [at('CH', 'Bern', '3011'), 'Ann|1 Main St|CH-3011 Bern|Switzerland'],
  [at('CH', 'Bern', 'CH-3011'), 'Ann|1 Main St|CH-3011 Bern|Switzerland'],
  [at('CH', 'Bern'), 'Ann|1 Main St|Bern|Switzerland'],
  [at('SG', 'Singapore', '546080'), 'Ann|1 Main St|Singapore 546080|Singapore'],
  [at('XK', 'Pristina', '10000'), 'Ann|1 Main St|10000 Pristina|Kosovo'],
  [at('CN', '深圳市', '518000', '广东省', '南山区科技路1号'), 'China|518000|广东省深圳市|南山区科技路1号|Ann'],
  [at('CN', '北京市', '', '北京市', '朝阳区1号'), 'China|北京市|朝阳区1号|Ann'],
  [at('CN', 'Shenzhen', '518000', 'Guangdong Sheng'), 'Ann|1 Main St|Shenzhen|Guangdong Sheng, 518000|China'],
  [at('JP', '渋谷区', '150-0002', '東京都', '渋谷2-21-1'), 'Japan|〒150-0002|東京都渋谷区|渋谷2-21-1|Ann'],
  [at('DD', 'Dresden', '8010'), 'Ann|1 Main St|8010 Dresden|DD'],
  [at('DE', '%Z $& |', '01067'), 'Ann|1 Main St|01067 %Z $& ||Germany'],
  [{ name: 'Ann', phone: '1' }, 'Ann'],
])('writes %j as %s', (recipient, text) => {
  expect(addressLines(recipient).join('|')).toBe(text);
});

it.each(['street', '街'])('writes each part once in every country, with the street %s', (street) => {
  const invalid = countryCodes.filter((country) => {
    const text = addressLines(at(country, '<city>', '<code>', '<region>', street)).join('\n');
    return ['Ann\n', street, '<city>', '<code>', '<region>'].some((part) => `${text}\n`.split(part).length !== 2);
  });
  expect(invalid).toEqual([]);
});
