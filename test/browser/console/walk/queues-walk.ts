import { randomUUID } from 'node:crypto';
import { expect } from '@jest/globals';
import pg from 'pg';
import type { Page } from 'playwright-core';
import type { Stage } from './stage.js';

/** Long, because the machine may be busy. */
const patience = { timeout: 90_000 };

/** An SRE finds dead letters of one cause, and replays them with at most five clicks. */
export async function queuesWalk(stage: Stage, letters: number): Promise<void> {
  const sql = new pg.Client({ connectionString: stage.platform.run.postgres.url });
  await sql.connect();
  try {
    const cause = `walk-${randomUUID()}`;
    await addLetters(sql, cause, letters);
    const page = await stage.as('operator', '#/start');
    const clicks = await clicksOf(page, async (click) => {
      await click('.side nav a[href="#/pipeline"]');
      await click('.opener:has-text("the table sold_order is being repaired")');
      await stage.picture(page, 'queues-group');
      await click('main button.primary');
      await click('dialog[open] button.primary');
    });
    await page.locator('.run .done').waitFor(patience);
    await stage.picture(page, 'queues-replayed');
    expect(clicks).toBeLessThanOrEqual(5);
    const { rows } = await sql.query(
      'SELECT state, count(*)::int AS letters FROM orders.dead_letter WHERE sale_id = $1 GROUP BY state',
      [cause],
    );
    expect(rows).toEqual([{ state: 'replayed', letters }]);
    await openSections(stage, page, 'settings');
    await openSections(stage, await stage.as('auditor', '#/records'), 'records');
  } finally {
    await sql.end();
  }
}

/** Messages that failed while a table was locked. Each error names another process. */
async function addLetters(sql: pg.Client, saleId: string, count: number): Promise<void> {
  await sql.query(
    `INSERT INTO orders.dead_letter (id, queue, name, message_id, body, headers, reason, first_error, last_error,
       attempts, occurred_at, sale_id)
     SELECT 'dl-' || gen_random_uuid(), 'fulfilment.follow-orders', 'sale.purged', gen_random_uuid(),
       convert_to($2, 'UTF8'), '{"v":1}', 'attempts-exhausted', e.text, e.text, 20, now(), $1
     FROM generate_series(1, ${count}) AS n,
       LATERAL (SELECT 'error: the table sold_order is being repaired by process ' || n AS text) AS e`,
    [saleId, JSON.stringify({ saleId, atMs: Date.now() })],
  );
}

async function clicksOf(
  page: Page,
  walk: (click: (selector: string) => Promise<void>) => Promise<void>,
): Promise<number> {
  let clicks = 0;
  await walk(async (selector) => {
    clicks++;
    await page.locator(selector).first().click(patience);
  });
  return clicks;
}

/** Opens each page of an area. None may show a fault. */
async function openSections(stage: Stage, page: Page, area: string): Promise<void> {
  await page.locator(`.side nav a[href="#/${area}"]`).click();
  const links = page.locator('nav.sections a');
  await links.first().waitFor(patience);
  for (const link of await links.all()) {
    await link.click();
    await stage.untilResponse(page);
    expect([await link.textContent(), await page.locator('main .notice.fault').allTextContents()]).toEqual([
      await link.textContent(),
      [],
    ]);
  }
}
