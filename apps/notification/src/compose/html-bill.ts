import type { Bill } from '../templates/mail-bill.js';
import { layoutTable, lineAbove, muted } from './html-styles.js';
import { markup, type Markup } from './markup.js';

const picturePixels = 56;
const amount = 'text-align:right;white-space:nowrap;padding-left:12px';

/** @param pictureOf the address from which a mail loads a picture; null if it cannot */
export function billHtml(bill: Bill, pictureOf: (url: string | undefined) => string | null): Markup {
  const { items, sums, notes } = bill;
  const hasPictures = items.some(({ imageUrl }) => pictureOf(imageUrl) !== null);
  const rows = items.map(
    ({ text, imageUrl, price, note }) => markup`<tr>${hasPictures && pictureCell(pictureOf(imageUrl))}
<td style="padding:6px 0"><strong dir="auto">${text}</strong>${note && markup`<div class="muted" style="${muted}">${note}</div>`}</td>
<td style="${amount}">${price}</td></tr>`,
  );
  return markup`${items.length > 0 && markup`<table ${layoutTable}>${rows}</table>`}
${sums.length > 0 && sumsTable(sums, items.length > 0)}
${notes.map(noteLine)}`;
}

function noteLine(parts: readonly string[]): Markup {
  const unbroken = parts.map((part) => markup`<span style="display:inline-block">${part}</span> `);
  return markup`<div class="muted" style="${muted};padding-top:4px">${unbroken}</div>`;
}

/** The title stands beside the picture, so it needs no alternative text. Without pictures, a plain tile stays. */
const pictureCell = (url: string | null): Markup =>
  markup`<td width="${picturePixels}" style="padding:6px 12px 6px 0"><div class="page" style="width:${picturePixels}px;height:${picturePixels}px;border-radius:8px;overflow:hidden;background:#f4f4f5;font-size:0;line-height:${picturePixels}px;text-align:center">${
    url &&
    markup`<img src="${url}" alt="" width="${picturePixels}" style="width:auto;height:auto;max-width:${picturePixels}px;max-height:${picturePixels}px;border:0;vertical-align:middle">`
  }</div></td>`;

function sumsTable(sums: Bill['sums'], followsItems: boolean): Markup {
  const rows = sums.map(({ name, value, isTotal }) => {
    const style = isTotal ? 'padding-top:6px;padding-bottom:2px;font-size:18px;font-weight:700' : 'padding-top:2px';
    return markup`<tr><td style="${style}">${name}</td><td style="${amount};${style}">${value}</td></tr>`;
  });
  const above = followsItems && `${lineAbove};margin-top:8px;padding-top:8px`;
  return markup`<div class="line" style="${above}"><table ${layoutTable}>${rows}</table></div>`;
}
