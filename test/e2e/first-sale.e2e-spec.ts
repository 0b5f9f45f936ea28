import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { repositoryRoot } from '../../tools/local-platform/src/config.js';
import { provideShellTools } from '../drills/on-call/terminal.js';
import { Api } from '../support/api.js';
import { sharedPlatform, type Platform } from '../support/platform.js';

/** A code block of a page: commands (`sh`), or lines that the commands before it print (`text`). */
interface Block {
  language: string;
  text: string;
}

const blocksOf = (page: string): Block[] =>
  [...readFileSync(path.join(repositoryRoot(), page), 'utf8').matchAll(/^```(\w+)\n(.*?)^```$/gms)].map((match) => ({
    language: match[1]!,
    text: match[2]!,
  }));

const blocks = blocksOf('docs/start/first-sale.md');
const commands = blocks.filter(({ language }) => language === 'sh');
const endOfBlock = '--- end of block ---';

/**
 * The platform runs already, so `npm` only prints its arguments. `npx` starts the command directly, to save CPU time. A script is
 * faster than a reader, so the audit, which may come too early, is repeated, as the page advises.
 */
const prelude = `
npm() { echo "npm $*"; }
npx() {
  local program=tools/$1.mjs; shift
  case "$1 $2" in
    'audit '*) for _ in {1..40}; do node "$program" "$@" && return; sleep 1; done; return 1 ;;
    *) node "$program" "$@" ;;
  esac
}
`;

let platform: Platform;
let folder: string;
beforeAll(async () => {
  platform = await sharedPlatform();
  await provideShellTools(platform.logDir);
  folder = mkdtempSync(path.join(tmpdir(), 'floodgate-first-sale-'));
  // With this file, `floodgate` finds the platform as it finds that of `npm run up`.
  writeFileSync(path.join(folder, 'run.json'), JSON.stringify(platform.run));
});
afterAll(async () => {
  await platform?.stop();
  if (folder) rmSync(folder, { recursive: true, force: true });
});

it('the commands of the tutorial work, and print what the page shows', async () => {
  // The sale that the reader makes in the console. test/drills/new-merchant.drill-spec.ts takes those steps.
  const mug = { title: 'Mug', quota: 3, perAccount: 2, price: { amount: 1_250, currency: 'EUR' } };
  const sale = await new Api(platform.run).armedSale([mug], { merchantId: 'my-shop', recipient: 'address' });
  const outputs = await runCommands(sale.id);

  let at = -1;
  for (const { language, text } of blocks) {
    if (language === 'sh') at += 1;
    else for (const line of text.trim().split('\n')) expect(outputs[at]).toMatch(patternOf(line));
  }
  const outputOf = (command: string): string => outputs[commands.findIndex(({ text }) => text.includes(command))]!;
  expect(outputOf('npm run up')).toBe('npm run up -- --detach');
  // The repeated request gets the same reservation.
  expect(outputOf('order=$(reserve')).toMatch(/^(\S+)\n\1$/);
});

it('the Chinese tutorial has the same commands and outputs', () => {
  expect(blocksOf('docs/zh-CN/first-sale.md')).toEqual(blocks);
});

/** Runs the commands in one shell, and returns the output of each block. @throws if a command fails */
async function runCommands(saleId: string): Promise<string[]> {
  const script = commands
    .map(({ text }) => `${text}echo '${endOfBlock}'\n`)
    .join('')
    .replace('SALE_ID', saleId)
    .replace('http://127.0.0.1:8080', platform.run.gatewayUrl);
  const { stdout } = await promisify(execFile)('bash', ['-euo', 'pipefail', '-c', prelude + script], {
    cwd: repositoryRoot(),
    env: { PATH: process.env['PATH'], FLOODGATE_DATA: folder, TMPDIR: folder },
    timeout: 150_000,
  }).catch((error: Error & { stdout: string; stderr: string }) => {
    throw new Error(`the tutorial stopped after this output:\n${error.stdout}${error.stderr}`);
  });
  return stdout.split(endOfBlock).map((output) => output.trim());
}

/** Matches a whole line. `…` stands for any text, and a blank for any number of blanks. */
function patternOf(line: string): RegExp {
  const escaped = line.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&');
  return new RegExp(`^${escaped.replaceAll('…', '.*').replaceAll(/ +/g, ' +')}$`, 'm');
}
