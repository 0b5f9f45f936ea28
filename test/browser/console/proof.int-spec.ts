import { execFileSync } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { unzipSync } from 'fflate';
import { repositoryRoot } from '../../../tools/local-platform/src/config.js';
import { readRecording, releases } from '../../released/released-data.js';
import { looks, SceneTabs } from '../scene-tabs.js';
import { fakeGateway } from './fake-gateway.js';
import { scenes } from './scenes/records-scenes.js';

const [recorded] = releases.flatMap((release) =>
  Object.values(readRecording(path.join(repositoryRoot(), 'test/released', release), ['exports']).exports),
);
const { 'certificate.json': certificate, ...files } = recorded!;
const home = mkdtempSync(path.join(tmpdir(), 'floodgate-proof-'));

let tabs: SceneTabs;
beforeAll(async () => {
  tabs = await SceneTabs.start();
});
afterAll(async () => {
  rmSync(home, { recursive: true });
  await tabs?.close();
});

/** Serves an export that a real platform has made, one file per page. */
function exportPage({ query }: { query: URLSearchParams }): object {
  const at = Number(query.get('cursor'));
  const pages = Object.entries(files);
  const [file, text] = pages[at]!;
  return { certificate: JSON.parse(certificate!), file, text, nextCursor: at + 1 < pages.length ? `${at + 1}` : null };
}

it('a proof is one download, which verifies with the command that the page shows', async () => {
  const scene = scenes['verdict']!;
  const answers = { ...scene.answers, 'GET /v1/admin/sales/Kettles/export': exportPage };
  const page = await tabs.open(fakeGateway({ ...scene, answers }), `/console/${scene.at}`, looks[3]);
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Download proof' }).click(),
  ]);
  expect(download.suggestedFilename()).toBe('proof-Kettles.zip');

  const folder = path.join(home, 'proof');
  mkdirSync(folder);
  for (const [name, bytes] of Object.entries(unzipSync(readFileSync(await download.path()))))
    writeFileSync(path.join(folder, name), bytes);

  const [verifier = ''] = /\S+\/verify\.mjs/.exec(await page.locator('.sale-proof').innerText()) ?? [];
  copyFileSync(path.join(repositoryRoot(), verifier), path.join(folder, path.basename(verifier)));
  const env = { PATH: process.env['PATH'] };
  const [program = '', ...args] = (await page.locator('.sale-proof code').innerText()).split(' ');
  expect(execFileSync(program, args, { cwd: folder, env, encoding: 'utf8' })).toMatch(/^verified$/m);
});
