import { utils, write } from '@e965/xlsx';
import { expectStatus } from '../../../support/api.js';
import type { Stage } from './stage.js';

/** A workbook as merchants have it: a note above the header, German headings, and numbers with formats. */
export function workbook(products: number): Buffer {
  const rows = Array.from({ length: products }, (_, at) => [at + 1, `Kettle ${at + 1}`, 49.9, 62.38, 5]);
  const sheet = utils.aoa_to_sheet([['Herbst'], ['Artikelnummer', 'Titel', 'Preis', 'UVP', 'Menge'], ...rows]);
  for (let row = 3; row < products + 3; row++) {
    sheet[`A${row}`].z = '00000000';
    sheet[`C${row}`].z = '#,##0.00 "€"';
  }
  return write(utils.book_new(sheet, 'Artikel'), { type: 'buffer', bookType: 'xlsx', compression: true }) as Buffer;
}

/** In the zone of the browser, which is that of this process. */
function localTime(ms: number): string {
  const date = new Date(ms - new Date(ms).getTimezoneOffset() * 60_000);
  return date.toISOString().slice(0, 19);
}

/** A spreadsheet of products becomes a sale, and a second person approves it. */
export async function salesWalk(stage: Stage, products: number): Promise<void> {
  const title = `Autumn ${stage.platform.namespace}`;
  const merchant = await stage.as('merchant', '#/sales/new/file');
  const mimeType = 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet';
  await merchant.locator('.drop input').setInputFiles({ name: 'herbst.xlsx', mimeType, buffer: workbook(products) });
  await merchant.getByRole('button', { name: 'Continue' }).click();
  await merchant
    .getByText(`${products.toLocaleString('en')} products, ${(products * 5).toLocaleString('en')} units`)
    .waitFor();
  await merchant.getByRole('button', { name: 'Continue' }).click();
  await merchant.getByLabel('Title').fill(title);
  await merchant.getByLabel('Opens').fill(localTime(Date.now() + 1_800_000));
  await merchant.getByLabel('Closes').fill(localTime(Date.now() + 3_600_000));
  await merchant.getByRole('button', { name: 'Continue' }).click();
  await merchant.getByLabel('nothing').check();
  await stage.picture(merchant, 'sale-form');
  await merchant.getByRole('button', { name: 'Create draft' }).click();
  await merchant.getByRole('button', { name: 'Submit for approval' }).waitFor();
  const id = /#\/sales\/([^/?]+)/.exec(merchant.url())![1]!;
  // The form refuses an opening that is over, but the API does not. So the walk need not race against the opening, nor wait for it.
  const token = stage.api.as(stage.accountOf('merchant'), 'merchant');
  const body = { opensAt: new Date().toISOString() };
  expectStatus(200, await stage.api.call('PATCH', `/v1/admin/sales/${id}`, { token, body }));
  await merchant.reload();
  await merchant.getByRole('button', { name: 'Submit for approval' }).click();
  await merchant.getByRole('dialog').getByRole('button', { name: 'Submit for approval' }).click();
  await merchant.getByText('Pending approval').waitFor();

  const approver = await stage.as('approver', `#/sales/${id}`);
  await approver.getByRole('button', { name: 'Approve', exact: true }).click();
  await approver.getByRole('dialog').getByRole('button', { name: 'Approve', exact: true }).click();
  await approver.locator('.sale-head .chip', { hasText: /^(?:Approved|Ready to open|Open)$/ }).waitFor();
  await stage.picture(approver, 'sale-approved');
  const { items } = expectStatus(200, await stage.api.call('GET', `/v1/admin/sales/${id}`, { token }));
  if (items[0].skuId !== '00000001') throw new Error(`The SKU has lost its zeros: ${items[0].skuId}`);
  stage.sale = { id, title };
}
