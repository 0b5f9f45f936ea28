// node tools/bench/programs/first-view.mjs URL [ROLE]: how long a page takes on a slow phone, and how many bytes it loads. With a role, such as
// `merchant`, for the console of a platform in development: it is then opened by somebody with this role who has logged in before.
import { execFileSync } from 'node:child_process';
import { chromium } from 'playwright-core';

const [url, role] = process.argv.slice(2);
if (!url) throw new Error('name a page, such as http://127.0.0.1:8080/#/sale/SALE_ID');
const repetitions = 5;
/** Fast 3G: bytes per second, and milliseconds for each request. */
const line = { offline: false, latency: 150, downloadThroughput: 200_000, uploadThroughput: 93_750 };
const processorTimesSlower = 4;

const executablePath = execFileSync(
  'sh',
  ['-c', 'command -v chromium-headless-shell || command -v chromium || command -v google-chrome'],
  {
    encoding: 'utf8',
  },
).trim();
const login = role && (await logIn());
const browser = await chromium.launch({ executablePath, args: ['--disable-background-networking'] });
const runs = [];
for (let run = 0; run < repetitions; run++) runs.push(await open());
await browser.close();
runs.sort((a, b) => a.ms - b.ms);
console.log(`usable after ${runs.map(({ ms }) => ms).join(', ')} ms; median ${runs[repetitions >> 1].ms} ms`);
console.log(`${runs[0].bytes} bytes without images`);

async function logIn() {
  const body = JSON.stringify({ accountId: 'shop-merchant', roles: [role] });
  const headers = { 'content-type': 'application/json' };
  const answer = await fetch(new URL('/v1/dev/login', url), { method: 'POST', headers, body });
  const { token, expiresAt } = await answer.json();
  return { token, name: 'Ann', expiresAtMs: Date.parse(expiresAt) };
}

/** Opens the page in a new browser profile, until a heading and its buttons or links are there. */
async function open() {
  const context = await browser.newContext({ viewport: { width: 390, height: 844 }, isMobile: true });
  if (login)
    await context.addInitScript(
      (text) => localStorage.setItem('floodgate console login ', text),
      JSON.stringify(login),
    );
  const page = await context.newPage();
  const session = await context.newCDPSession(page);
  const images = new Set();
  let bytes = 0;
  session.on('Network.responseReceived', ({ requestId, type }) => type === 'Image' && images.add(requestId));
  session.on('Network.loadingFinished', ({ requestId, encodedDataLength }) => {
    if (!images.has(requestId)) bytes += encodedDataLength;
  });
  await session.send('Network.enable');
  await session.send('Network.emulateNetworkConditions', line);
  await session.send('Emulation.setCPUThrottlingRate', { rate: processorTimesSlower });
  await page.goto(url, { waitUntil: 'commit' });
  await page.locator('main :is(h1, h2)').first().waitFor();
  const ms = Math.round(await page.evaluate(() => performance.now()));
  await context.close();
  return { ms, bytes };
}
