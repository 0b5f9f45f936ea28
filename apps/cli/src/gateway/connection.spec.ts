import { describe, expect, it } from '@jest/globals';
import type { CliConfig } from '../config.js';
import { Failure } from '../failure.js';
import { readConnection, type ConnectionOptions } from './connection.js';

const config = (changes: Partial<CliConfig> = {}): CliConfig => ({
  url: 'https://sales.example',
  token: 'head.body.sign',
  tokenFile: undefined,
  local: null,
  ...changes,
});

function failureOf(options: ConnectionOptions, changes: Partial<CliConfig> = {}): Failure {
  try {
    readConnection(options, config(changes));
  } catch (error) {
    return error as Failure;
  }
  throw new Error('it was taken');
}

describe('the connection', () => {
  it('leads to the platform on this machine if no other is given', () => {
    const local = { url: new URL('http://127.0.0.1:8080/'), token: 'local' };
    expect(readConnection({}, config({ url: undefined, token: undefined, local }))).toBe(local);
    // The token for the local platform is not sent to other hosts.
    expect(failureOf({ url: 'https://sales.example' }, { url: undefined, token: undefined, local }).message).toMatch(
      /^not logged in/,
    );
  });

  it('uses address and token from options, then from the environment', () => {
    expect(readConnection({}, config())).toEqual({ url: new URL('https://sales.example/'), token: 'head.body.sign' });
    expect(readConnection({ url: 'https://other.example/base' }, config()).url.href).toBe(
      'https://other.example/base/',
    );
  });

  it.each(['http://localhost:8080', 'http://127.0.0.1:8080', 'http://[::1]:8080'])('allows plain HTTP to %s', (url) => {
    expect(readConnection({ url }, config()).url.protocol).toBe('http:');
  });

  it('allows plain HTTP to other hosts only with an option', () => {
    expect(failureOf({ url: 'http://127.0.0.1.sales.example' })).toMatchObject({
      ending: 'usage',
      message: expect.stringContaining('--allow-http'),
    });
    expect(readConnection({ url: 'http://sales.example', allowHttp: true }, config()).url.protocol).toBe('http:');
  });

  it.each([
    'ftp://sales.example',
    'sales.example',
    'https://me:secret@sales.example',
    'https://sales.example/?token=secret',
    '',
  ])('refuses the address %s without quoting it', (url) => {
    const failure = failureOf({}, { url });
    expect(failure.ending).toBe('usage');
    expect(failure.message).not.toContain('secret');
  });

  it.each([undefined, ' ', 'secret\nsecret', 'secret\u0000', 'secr\u00e9t', 'secret'.repeat(2_000)])(
    'does not take %j for a token, and does not repeat it',
    (token) => {
      const failure = failureOf({}, { token });
      expect(failure.ending).toBe('usage');
      expect(failure.message).not.toMatch(/secr/);
    },
  );
});
