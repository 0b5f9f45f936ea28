import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { describePurchase, formInput, loadLanguage, openPurchase, setRecipient } from '../index.js';
import type { PurchaseSession, PurchaseState, Refusal } from '../index.js';
import { createScriptedGateway, stateFixtures } from '../testing.js';
import { problem, scriptedClient } from '../testing/scripted-client.js';

const fixtures = stateFixtures();
const namesIn = (state: PurchaseState): string[] => describePurchase(state, 'en').fields.map(({ name }) => name);

function formWith(...entries: [string, string][]): FormData {
  const form = new FormData();
  for (const [name, value] of entries) form.append(name, value);
  return form;
}

function rejected(...problems: [path: string, reason: string | undefined][]): PurchaseState {
  const errors = problems.map(([path, reason]) => ({ path, message: '', ...(reason && { reason }) }));
  const error: Refusal = { ok: false, code: 'INVALID_REQUEST', status: 400, detail: '', errors };
  return { ...fixtures['enter-address'], error, attempt: { kind: 'address', refusal: error } };
}

describe('the form of a purchase', () => {
  it('has fields only for the actions that take input', () => {
    const withFields = Object.entries(fixtures).filter(([, state]) => namesIn(state).length > 0);
    expect(Object.fromEntries(withFields.map(([name, state]) => [name, namesIn(state)]))).toEqual({
      'enter-code': ['code'],
      'enter-address': ['name', 'lines', 'city', 'region', 'postalCode', 'country', 'mail', 'phone'],
    });
  });

  it('asks only for contact details if nothing is shipped', () => {
    const state = fixtures['enter-address'];
    expect(namesIn({ ...state, sale: { ...state.sale!, recipient: 'contact' } })).toEqual(['name', 'mail', 'phone']);
  });

  it("is read without blanks or the page's own fields", () => {
    const form = formWith(
      ['item', '42'],
      ['name', ' Ann '],
      ['lines', 'Weg 1\r\nHinterhaus'],
      ['lines', ' '],
      ['lines', '2. OG'],
      ['phone', ''],
      ['country', 'de'],
      ['code', 'spring'],
    );
    expect(formInput(form)).toStrictEqual({
      code: 'spring',
      recipient: { name: 'Ann', lines: ['Weg 1', 'Hinterhaus', '2. OG'], country: 'DE' },
    });
  });
});

describe('an invalid address', () => {
  let purchase: PurchaseSession | undefined;
  beforeEach(() => void jest.useFakeTimers({ doNotFake: ['nextTick', 'queueMicrotask', 'setImmediate'] }));
  afterEach(() => {
    purchase?.close();
    jest.useRealTimers();
  });

  it.each<[string, string | undefined, string]>([
    ['/city', 'address-needed', 'City is required.'],
    ['/name', 'required', 'Full name is required.'],
    ['/lines/1', 'line-needed', "Street address can't be blank or contain line breaks."],
    ['/lines/0', 'text-length', 'Street address is empty or too long.'],
    ['/country', 'country-needed', 'Country code is required.'],
    ['/country', 'country-invalid', 'Enter a two-letter country code, such as US or DE.'],
    ['/country', 'country-not-served', "This sale doesn't ship to that country."],
    ['/mail', 'contact-needed', 'Enter an email address or a phone number.'],
    ['/mail', 'mail-address-invalid', 'Enter a valid email address.'],
    ['/postalCode', 'type-wrong', "Postal code isn't valid."],
    ['/postalCode', undefined, "Postal code isn't valid."],
  ])('with an error at %s (%s) says "%s" at that field', (path, reason, text) => {
    const { error, fields } = describePurchase(rejected([path, reason]), 'en');
    expect(error).toBe(text);
    expect(fields.filter((field) => field.error)).toMatchObject([{ name: path.split('/')[1], error: text }]);
  });

  it('names a field that the API does not have, and keeps the general text for an error of no field', () => {
    expect(describePurchase(rejected(['/zip', 'unknown-field']), 'en').error).toBe('"zip" isn\'t an address field.');
    expect(describePurchase(rejected(['', 'type-wrong']), 'en').error).toContain("couldn't accept these details");
  });

  it("is explained in the buyer's language", async () => {
    const state = rejected(['/name', 'required'], ['/city', 'address-needed']);
    expect(describePurchase(state, 'zh-CN').error).toBe('请填写姓名。请填写城市。');
    expect(describePurchase(state, await loadLanguage('de')).error).toBe('Vor- und Nachname fehlt. Ort fehlt.');
  });

  it('names all its fields in the detail, where the gateway only counts them', async () => {
    const errors = [
      { path: '/name', message: 'is required' },
      { path: '/zip', message: 'is not a known field' },
    ];
    const { client } = scriptedClient(() => problem(400, 'INVALID_REQUEST', { detail: '2 errors', errors }));
    expect(await setRecipient(client, 'S.1', { name: '' })).toMatchObject({
      detail: '/name: is required. /zip: is not a known field.',
      errors,
    });
  });

  it('can be corrected on the scripted gateway', async () => {
    const gateway = createScriptedGateway({ sale: { recipient: 'address' } });
    purchase = openPurchase(gateway.client, gateway.saleId);
    purchase.subscribe(() => {});
    await gateway.sync();
    await purchase.buy([{ itemId: '42', quantity: 1 }]).then(gateway.sync);
    await purchase.act(formInput(formWith(['lines', 'Weg 1'])));
    expect(describePurchase(purchase.state, 'en').error).toBe('Full name is required. Country code is required.');
    await purchase.act(formInput(formWith(['name', 'Ann'], ['lines', 'Weg 1'], ['country', 'DE'])));
    expect(purchase.state).toMatchObject({ action: 'pay', error: null });
  });
});
