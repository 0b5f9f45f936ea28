import { describe, expect, it } from '@jest/globals';
import { dataFormat, newInstance, refusalOf, withSecrets } from './instance.js';

const record = withSecrets(newInstance(), { jwt: ['old secret'], code: ['first key'] });

describe('the record of an instance', () => {
  it('accepts a program with the same secrets, or without any', () => {
    expect([refusalOf(record, { jwt: ['old secret'], code: ['first key'] }), refusalOf(record, {})]).toEqual([
      null,
      null,
    ]);
  });

  it('refuses other secrets, and names them without their values', () => {
    expect(refusalOf(record, { jwt: ['old secret'], code: ['second key'] })).toBe(
      `it holds the data of instance ${record.id}, which has other secrets (code)`,
    );
  });

  it('stays valid while a secret is rotated: old, then both, then new', () => {
    const during = withSecrets(record, { jwt: ['old secret', 'new secret'] });
    expect([refusalOf(during, { jwt: ['new secret'] }), refusalOf(during, { jwt: ['old secret'] })]).toEqual([
      null,
      null,
    ]);
    expect(refusalOf(record, { jwt: ['new secret'] })).toContain('jwt');
  });

  it('contains no secret, and does not change if it has all fingerprints already', () => {
    expect(JSON.stringify(record)).not.toMatch(/old secret|first key/);
    expect(withSecrets(record, { jwt: ['old secret'] })).toBe(record);
  });

  it('refuses a program that does not know the format of the data', () => {
    expect(refusalOf({ ...record, format: dataFormat + 1 }, {})).toBe(
      `its data has format ${dataFormat + 1}, and this release knows formats up to ${dataFormat}: use the release that wrote it, or a later one`,
    );
  });
});
