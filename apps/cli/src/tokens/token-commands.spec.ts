import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, it } from '@jest/globals';
import { jwtVerify } from 'jose';
import { runCli } from '../run-cli.js';

const folder = mkdtempSync(path.join(tmpdir(), 'floodgate-token-'));
const secret = 'the-new-secret-of-tests';
afterAll(() => rmSync(folder, { recursive: true }));

async function sign(secrets: string, ...args: string[]): Promise<{ exit: number; text: string }> {
  const file = path.join(folder, 'JWT_SECRET');
  writeFileSync(file, secrets);
  let text = '';
  const write = (part: string): void => void (text += part);
  const exit = await runCli(['token', '--secret-file', file, ...args], {
    config: { url: undefined, token: undefined, tokenFile: undefined, local: null },
    columns: null,
    ask: null,
    stop: new AbortController().signal,
    out: write,
    err: write,
  });
  return { exit, text: text.trim() };
}

it('signs a token with the first secret of the file', async () => {
  const args = ['ann', '--roles', 'merchant,support', '--hours', '2', '--audience', 'shop'];
  const { text } = await sign(`${secret}, the-old-secret-of-tests\n`, ...args);
  const { payload } = await jwtVerify(text, Buffer.from(secret), { audience: 'shop' });
  expect(payload).toMatchObject({ sub: 'ann', roles: ['merchant', 'support'], exp: payload.iat! + 7_200 });
});

it.each([
  [secret, ['ann', '--roles', 'king'], '--roles takes one or more of'],
  [secret, ['änn', '--roles', 'merchant'], 'ASCII'],
  ['\n', ['ann', '--roles', 'merchant'], 'must contain a secret'],
])('refuses %j with %j', async (secrets, args, cause) => {
  expect(await sign(secrets, ...args)).toEqual({ exit: 2, text: expect.stringContaining(cause) });
});
