import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Page } from 'playwright-core';
import { eventually } from '../../support/eventually.js';
import { layoutErrors, looks, SceneTabs } from '../scene-tabs.js';
import { fake } from './fake.js';
import { scene, type Scene } from './scenes.js';

describe('"Remind me"', () => {
  let tabs: SceneTabs;
  beforeAll(async () => {
    tabs = await SceneTabs.start();
  });
  afterAll(() => tabs?.close());

  const upcoming = (more: Partial<Scene>): Scene => scene({ state: 'APPROVED', opensIn: 600, endsIn: 660 }, more);
  const open = (made: Scene): Promise<Page> => tabs.open(fake(made), '/#/sale/S1', looks[0]);
  const press = (page: Page, name: string) => page.getByRole('button', { name }).press('Enter');

  it('continues after the login, survives a reload, and can be taken back', async () => {
    const made = upcoming({ account: null, reminder: 'none' });
    const page = await open(made);
    await page.getByRole('button', { name: 'Remind me' }).waitFor();
    expect(await layoutErrors(page, 'remind-guest')).toEqual([]);
    await press(page, 'Remind me');
    await page.getByRole('dialog').getByLabel('Your name').fill('Ann');
    await page.keyboard.press('Enter');
    await eventually(() => expect(made.reminder).toBe('waiting'));
    const again = await open(Object.assign(made, { account: 'Ann' }));
    await again.getByText("We'll email you before the sale opens.").waitFor();
    expect(await layoutErrors(again, 'remind-waiting')).toEqual([]);
    await press(again, 'Cancel reminder');
    await again.getByRole('button', { name: 'Remind me' }).waitFor();
    expect(made.reminder).toBe('none');
  });

  it('promises no email if the shop reminds the buyer', async () => {
    const page = await open(upcoming({ reminder: 'none', remindedBy: 'shop' }));
    await press(page, 'Remind me');
    await eventually(async () =>
      expect(await page.locator('.remind p').textContent()).toBe("We'll remind you before the sale opens."),
    );
  });

  it('is not offered to a buyer whom nothing can reach, who keeps the calendar entry', async () => {
    const page = await open(upcoming({ reminder: 'no-address' }));
    await page.locator('.remind p').waitFor({ state: 'attached' });
    await page.waitForLoadState('networkidle');
    expect(await page.locator('.remind button').allTextContents()).toEqual(['Add to calendar']);
  });

  it('says why a guest who has asked and logged in gets no reminder', async () => {
    const page = await open(upcoming({ account: null, reminder: 'no-address' }));
    await press(page, 'Remind me');
    await page.getByRole('dialog').getByLabel('Your name').fill('Ann');
    await page.keyboard.press('Enter');
    await eventually(async () =>
      expect(await page.locator('.remind p').textContent()).toContain("We don't have an email address"),
    );
  });
});
