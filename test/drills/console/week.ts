import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { beforeAll, expect, it } from '@jest/globals';
import type { Page } from 'playwright-core';
import type { Stage } from '../../browser/console/walk/stage.js';
import { expectStatus } from '../../support/api.js';

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();
/** Presses the main button of the dialog, and waits until that has worked. */
async function confirm(page: Page): Promise<void> {
  await page.locator('dialog .row.end button').last().click();
  await page.locator('dialog').waitFor({ state: 'detached' });
}

export function weekTests(stageOf: () => Stage): void {
  let stage: Stage;
  beforeAll(() => {
    stage = stageOf();
  });

  async function admin(status: number, method: 'GET' | 'POST', path: string, body?: object) {
    const token = stage.api.as(stage.accountOf('merchant'), 'merchant');
    return expectStatus(status, await stage.api.call(method, `/v1/admin${path}`, { token, body }));
  }

  it('a presale gets accounts, codes, waves and sessions, and a generated code lets a buyer in', async () => {
    const [opensAt, closesAt] = [24, 25].map((hours) => new Date(Date.now() + hours * 3_600_000).toISOString());
    const input = { ...stage.api.saleInput([{ quota: 11 }, { quota: 4 }]), merchantId: stage.accountOf('merchant') };
    const { id } = await admin(201, 'POST', '/sales', { ...input, opensAt, closesAt });
    const page = await stage.as('merchant', `#/sales/${id}/settings`);
    await press(page, 'Add accounts');
    await page.locator('dialog textarea').fill('ada@example.com, bob@example.com');
    await confirm(page);
    await press(page, 'Add invitation codes');
    await press(page, 'Import a file');
    const buffer = Buffer.from('Invitation code;Uses\nNEWSLETTER;50\nshort;1\n');
    await page.locator('dialog [type=file]').setInputFiles({ name: 'codes.csv', mimeType: 'text/csv', buffer });
    await press(page, 'Add 1 code for 50 buyers');
    await page.locator('dialog').waitFor({ state: 'detached' });
    await press(page, 'Add invitation codes');
    await page.getByLabel('Number of codes').fill('1001');
    await confirm(page);
    const [file] = await Promise.all([page.waitForEvent('download'), press(page, 'Download CSV')]);
    const [code] = (await readFile(await file.path(), 'utf8')).trim().split('\r\n').at(-1)!.split(',');
    await stage.untilResponse(page);
    const steps = { 'Schedule waves': 'Products', 'Repeat this sale': 'Settings', 'Submit 3 sessions': 'Settings' };
    for (const [name, tab] of Object.entries(steps)) {
      await page.getByRole('tab', { name: tab }).click();
      await press(page, name);
      if (name === 'Repeat this sale') await page.locator('dialog [name=units]').selectOption('planned');
      await confirm(page);
    }
    const approver = await stage.as('approver', `#/sales/${id}`);
    await press(approver, 'Approve 3 sessions');
    await confirm(approver);

    const token = stage.api.as('week-guest', 'buyer');
    expect((await stage.api.call('POST', `/v1/sales/${id}/audience`, { token, body: { code } })).status).toBeLessThan(
      300,
    );
    expect(await admin(200, 'GET', `/sales/${id}/audience`)).toEqual({ accounts: 3, codes: 1_002, joined: 1 });
    const { items, activityId } = await admin(200, 'GET', `/sales/${id}`);
    expect(items[0].waves).toMatchObject([{ at: opensAt, units: 6 }, { units: 5 }]);
    const { sessions } = await admin(200, 'GET', `/activities/${activityId}`);
    expect(sessions).toMatchObject(Array.from({ length: 3 }, () => ({ state: 'APPROVED', units: 15 })));
  });

  it('a webhook and a partner are added, edited, given a new secret and removed', async () => {
    const server = createServer((_request, response) => response.end()).listen(0, '127.0.0.1');
    await once(server, 'listening');
    const page = await stage.as('merchant', '#/connections');
    const secret = page.locator('.shown-once code');
    const changeAndRemove = async (): Promise<void> => {
      const first = await secret.innerText();
      await press(page, 'Rotate secret');
      await confirm(page);
      await page.getByText('The old secret works until').waitFor();
      expect(await secret.innerText()).not.toBe(first);
      await press(page, 'Remove');
      await confirm(page);
      await page.locator('.empty').waitFor();
    };
    try {
      await press(page, 'Add webhook');
      await page.getByLabel('Name', { exact: true }).fill('warehouse');
      await page.getByLabel('Endpoint URL').fill(`http://127.0.0.1:${(server.address() as AddressInfo).port}/events`);
      await confirm(page);
      await press(page, 'Send test');
      await page.getByText('Your server accepted the test event.').waitFor();
      await press(page, 'Edit');
      await page.getByLabel('Send all standard events').uncheck();
      await page.getByLabel('Order paid').check();
      await confirm(page);
      expect((await admin(200, 'GET', '/webhooks')).items).toMatchObject([{ types: ['order.paid'] }]);
      await press(page, 'Resend events');
      await confirm(page);
      await changeAndRemove();
    } finally {
      server.close();
    }
    await page.getByRole('link', { name: 'Sales partners' }).click();
    await press(page, 'Add partner');
    await page.getByLabel('Name', { exact: true }).fill(`week-${Date.now()}`);
    await page.getByLabel('Voucher SKUs').fill('lunch');
    await confirm(page);
    await press(page, 'Edit');
    await page.getByLabel('Voucher SKUs').fill('lunch\ndinner');
    await confirm(page);
    expect((await admin(200, 'GET', '/partners')).items).toMatchObject([{ skuIds: ['lunch', 'dinner'] }]);
    await changeAndRemove();
  });
}
