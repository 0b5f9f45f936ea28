/**
 * @seconds 90
 */
import { cpSync, readFileSync } from 'node:fs';
import { runInContext } from 'node:vm';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { stateFixtures } from '@floodgate/client/testing';
import type { Browser, Page } from 'playwright-core';
import { Api } from '../../support/api.js';
import { startBrowser } from '../../support/browser/browser.js';
import { startPlatform, type Platform } from '../../support/platform.js';
import { linkReact, readAll, serve } from '../../support/shops/shop.js';
import { newerApis, removeApis } from './old-browsers.js';
import { inRepository, Project } from './project.js';
import { reactNativeRealm } from './react-native.js';

const readme = readFileSync(inRepository('libs/client/README.md'), 'utf8');
const oldest = Object.fromEntries(
  ['safari', 'chrome', 'edge', 'firefox'].map((name) => [
    name,
    Number(new RegExp(`${name} (\\d+(\\.\\d)?)`, 'i').exec(readme)![1]),
  ]),
);

const project = new Project();
let browser: Browser;
beforeAll(async () => {
  await project.install('test/drills/client/tools');
  linkReact(project.folder);
  browser = await startBrowser();
});
afterAll(async () => {
  await browser?.close();
  project.remove();
});

const node = (...args: string[]): Promise<string> => project.run(process.execPath, args);
async function bundle(entry: string, file: string, ...options: string[]): Promise<string> {
  await node(
    inRepository('node_modules/rolldown/bin/cli.mjs'),
    entry,
    '--no-codeSplitting',
    '--file',
    file,
    ...options,
  );
  return project.read(file);
}

describe('promise: the packed client buys in every supported runtime', () => {
  const germanButton = /2,50\s£/;
  let platform: Platform;
  let script: string;
  beforeAll(async () => {
    cpSync(inRepository('test/drills/client/buyer-program.ts'), project.path('buyer.ts'));
    await bundle('buyer.ts', 'buyer.js', '--external', '@floodgate/client');
    script = await bundle('buyer.ts', 'script.js', '--format', 'iife', '--name', 'program');
    platform = await startPlatform();
  });
  afterAll(() => platform?.stop());

  /** The source text of a purchase in a new sale. */
  async function purchase(challenge = 'proof-of-work'): Promise<string> {
    const api = new Api(platform.run);
    const { id: saleId } = await api.armedSale([{}], { challenge });
    return `program.buy(${JSON.stringify({ url: api.run.gatewayUrl, token: api.buyer().token, saleId })})`;
  }

  it('in Node, which then exits by itself', async () => {
    project.write('main.js', `import * as program from './buyer.js'; console.log(await ${await purchase()});`);
    expect(await project.run(process.execPath, ['main.js'])).toMatch(germanButton);
  });

  it("on React Native's polyfills, where it names the one that the app must add", async () => {
    const code = `${script}; ${await purchase('none')}`;
    await expect(runInContext(code, reactNativeRealm(project, {}))).rejects.toThrow('needs crypto.getRandomValues');
    const added = { crypto: { getRandomValues: crypto.getRandomValues.bind(crypto) } };
    expect(await runInContext(code, reactNativeRealm(project, added))).toMatch(germanButton);
  });

  it('in Chromium, without the APIs that the oldest supported browsers lack', async () => {
    // Any document of the gateway's origin will do, but the API's own allow no requests.
    const page = await browser.newPage({ bypassCSP: true });
    await page.goto(`${platform.run.gatewayUrl}/v1/time`);
    const data = JSON.parse(project.read('node_modules/@mdn/browser-compat-data/data.json'));
    await page.evaluate(removeApis, newerApis(data, oldest));
    expect(await page.evaluate('[AbortSignal.timeout, [].toSorted, navigator.locks].some(Boolean)')).toBe(false);
    expect(await page.evaluate(`${script}; ${await purchase()}`)).toMatch(germanButton);
  });

  it('with no syntax that is too new for those browsers', async () => {
    project.write(
      'all.js',
      ['', '/react', '/testing'].map((entry) => `export * from '@floodgate/client${entry}';`).join(''),
    );
    const compiled = (target: string): Promise<string> =>
      bundle('all.js', 'out.js', '--external', 'react', '--transform.target', target);
    const unchanged = await compiled('esnext');
    expect(await compiled('es2019')).not.toBe(unchanged);
    // For Safari 15, the bundler rewrites all private fields, although MDN lists them as supported.
    const targets = Object.entries({ ...oldest, safari: 16 }).map((target) => target.join(''));
    for (const target of targets) expect([target, (await compiled(target)) === unchanged]).toEqual([target, true]);
  });
});

describe('promise: the package and its README are enough to build and test a page without a server', () => {
  const mounts = `
    import { createScriptedGateway } from '@floodgate/client/testing';
    import { createRoot } from 'react-dom/client';
    import { createApp } from 'vue';
    import { Demo } from './demo.jsx';
    import Drop from './drop.vue';
    import { Gallery } from './gallery.jsx';
    const [react, vue, gallery] = document.querySelectorAll('section');
    const { client, saleId, logIn } = createScriptedGateway({ isLoggedIn: false, sale: { recipient: 'address' } });
    createRoot(react).render(<Demo />);
    createApp(Drop, { client, saleId, logIn }).mount(vue);
    createRoot(gallery).render(<Gallery />);`;
  let page: Page;
  beforeAll(async () => {
    const packed = project.read('node_modules/@floodgate/client/README.md');
    for (const [, name, code] of packed.matchAll(/```jsx?\n\/\/ (\S+)\n([^]*?)```/g)) project.write(name!, code!);
    project.write(
      'drop.vue',
      /```vue\n([^]*?)```/.exec(readFileSync(inRepository('docs/build/client.md'), 'utf8'))![1]!,
    );
    project.write('mounts.jsx', mounts);
    project.write('vite.config.js', `import vue from '@vitejs/plugin-vue'; export default { plugins: [vue()] };`);
    const sections = ['React', 'Vue', 'Gallery'].map((id) => `<section id="${id}"></section>`).join('');
    project.write('index.html', `<!doctype html>${sections}<script type="module" src="mounts.jsx"></script>`);
    await node('node_modules/vite/bin/vite.js', 'build');
    const site = await serve(readAll(project.path('dist')));
    page = await browser.newPage();
    await page.goto(`http://${site.host}`).finally(() => site.close());
  });

  it("the README's tests pass in Vitest, with and without MSW", async () => {
    expect(await node('node_modules/vitest/vitest.mjs', 'run', '--no-color')).toMatch(/Tests +2 passed \(2\)/);
  });

  it('the gallery shows every state', async () => {
    const sentences = page.locator('#Gallery').getByRole('status').filter({ hasText: /\w/ });
    await sentences.first().waitFor();
    expect(await sentences.count()).toBe(Object.keys(stateFixtures()).length);
  });

  it.each(['React', 'Vue'])('the %s snippet orders', async (id) => {
    const section = page.locator(`#${id}`);
    await section.getByLabel('size 42').click();
    await section.getByRole('button', { name: 'Buy now' }).click();
    // The README's demo has the scripted gateway's own sale, which asks for no address.
    if (id === 'Vue') {
      for (const [label, value] of Object.entries({ name: 'Ann', Street: 'Weg 1', Country: 'DE' }))
        await section.getByLabel(label).fill(value);
      await section.getByRole('button', { name: 'Save and continue' }).click();
    }
    expect(await section.getByRole('button', { name: 'Pay' }).textContent()).toContain('€120');
  });

  it('the package has the licence', () => {
    expect(project.read('node_modules/@floodgate/client/LICENSE')).toBe(readFileSync(inRepository('LICENSE'), 'utf8'));
  });
});
