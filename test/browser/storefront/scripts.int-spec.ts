import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { takePicture } from '../../support/browser/picture.js';
import { eventually } from '../../support/eventually.js';
import { gatewayUrl, german, looks, SceneTabs, type Look } from '../scene-tabs.js';
import { fake, shopUrl } from './fake.js';
import { realShop } from './real-shop.js';
import { scenes } from './scenes.js';

let tabs: SceneTabs;
/** The names of the scripts that the page has asked for. */
let asked: string[];
/** The name of the script that does not arrive. */
let lost: string | null;
beforeAll(async () => {
  tabs = await SceneTabs.start();
});
afterAll(() => tabs?.close());

function open(made = scenes['reserved']!(), look: Look = looks[0], place = '/#/sale/S1') {
  const { stored, answer } = fake(made);
  asked = [];
  const losing: typeof answer = (route) => {
    const name = /assets\/(.+)-[\w-]{8}\.js/.exec(route.request().url())?.[1];
    if (name) asked.push(name);
    return name && name === lost ? route.abort() : answer(route);
  };
  return tabs.open({ stored, answer: losing }, place, look);
}

it('two scripts lead from the link through the login to the payment, and both load before the first press', async () => {
  lost = null;
  const made = Object.assign(realShop(scenes['logged-out']!()), { login: { kind: 'name' } });
  const page = await open(made, german);
  await page.getByRole('radio', { name: '42' }).check();
  await eventually(() => expect(asked).toEqual(['first-script', 'second-script']));
  await page.locator('.main').click();
  await page.getByRole('dialog').getByRole('textbox').fill('Ann');
  await page.keyboard.press('Enter');
  await page.locator('.recipient form').waitFor();
  await page.getByRole('button', { name: 'Zahlungspflichtig bestellen' }).waitFor();
  await page.getByRole('link', { name: 'Bestellungen' }).click();
  await page.getByRole('heading', { name: 'Bestellungen', level: 1 }).waitFor();
  expect(asked).toHaveLength(2);
});

it.each([
  ['first-script', '/#/sale/S1', 'Pay £19.99'],
  ['second-script', '/#/sale/S1', 'Pay £19.99'],
  ['products-script', '/#/sale/S1', 'Pay £19.99'],
  ['second-script', '/#/orders', 'Show codes'],
])('if the %s of %s does not arrive, the page says so, and then goes on by itself', async (script, place, name) => {
  lost = script;
  const page = await open({ ...scenes['reserved']!(), orders: scenes['orders']!().orders! }, looks[0], place);
  const message = page.getByRole('alert').getByText("didn't load");
  await message.waitFor();
  lost = null;
  await page.getByRole('button', { name }).waitFor();
  expect(await message.count()).toBe(0);
});

it.each([
  ['the storefront', `${gatewayUrl}/#/sale/S1`],
  ['the element', shopUrl],
])('%s tells Safari before 16.4 that it is too old, instead of reloading', async (name, url) => {
  const shopPage = `<script type="module" src="${gatewayUrl}/floodgate-sale.js"></script><floodgate-sale sale="S1"></floodgate-sale>`;
  const page = await tabs.open(fake(scenes['open']!(), shopPage), '/blank', looks[0]);
  const script = await page.addInitScript(`
    CSSStyleSheet = function () { throw new TypeError('Illegal constructor'); };
    delete Document.prototype.adoptedStyleSheets;`);
  await page.goto(url).finally(() => script.dispose());
  await page.getByText('This browser is too old').waitFor();
  await takePicture(page, `too-old-${name.slice(4)}`);
  expect(await page.getByText("This page didn't load").isVisible()).toBe(false);
});
