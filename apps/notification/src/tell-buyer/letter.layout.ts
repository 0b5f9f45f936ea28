import { orderNumber } from '@floodgate/client';
import type { MessageLanguage } from '@floodgate/contracts';
import { encode } from 'uqr';
import type { Letter } from './letter.js';

/** The letter as plain text, for mail programs without HTML and for the log. */
export function plainText({ heading, code = '', sentences, goods, details, button, shown, stop }: Letter): string {
  const parts = [
    heading,
    code,
    sentences.join('\n'),
    goods.join('\n'),
    shown ? `${shown.label}\n${orderNumber(shown.orderId)}` : '',
    button === null ? '' : `${button.label}:\n${button.link}`,
    details.map(([name, value]) => `${name}: ${value}`).join('\n'),
    stop ? `${stop.reason}\n${stop.label}: ${stop.link}` : '',
  ];
  return parts.filter((part) => part !== '').join('\n\n');
}

/**
 * The letter as HTML. Everything stands in one column, so that it fits on a phone. Mail programs know few styles: the colours for light
 * pages stand in the elements, and programs with a dark mode take the others from the style sheet. No pictures: loading one would
 * tell the shop when the buyer reads the mail.
 */
export function html(letter: Letter, language: MessageLanguage): string {
  const { subject, heading, code, sentences, goods, details, button, shown } = letter;
  const paragraphs = sentences.map((text) => `<p style="margin:0 0 12px">${escaped(text)}</p>`).join('');
  const items = goods
    .map(
      (text) =>
        `<p class="line" dir="auto" style="margin:0;padding:12px 0;border-top:1px solid #e4ddd3"><strong>${escaped(text)}</strong></p>`,
    )
    .join('');
  const action =
    button === null
      ? ''
      : `<p style="margin:20px 0"><a class="button" href="${escaped(button.link)}" style="display:inline-block;padding:14px 24px;border-radius:12px;background:#b8330b;color:#ffffff;font-weight:600;text-decoration:none">${escaped(button.label)}</a></p>`;
  const facts = details
    .map(
      ([name, value]) =>
        `<p class="muted" style="margin:0 0 4px;font-size:14px;color:#655d53;overflow-wrap:anywhere">${escaped(name)}: <bdi>${escaped(value)}</bdi></p>`,
    )
    .join('');
  return `<!doctype html>
<html lang="${language}">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<meta name="color-scheme" content="light dark">
<meta name="supported-color-schemes" content="light dark">
<title>${escaped(subject)}</title>
<style>
:root { color-scheme: light dark; }
@media (prefers-color-scheme: dark) {
  .page { background: #141210 !important; }
  .card { background: #201d1a !important; color: #f4f0ea !important; }
  .line { border-color: #39342e !important; }
  .muted { color: #b3a99c !important; }
  .button { background: #ff9470 !important; color: #2b1006 !important; }
}
</style>
</head>
<body class="page" style="margin:0;padding:0;background:#f8f6f3">
<div class="page" style="padding:16px 12px;background:#f8f6f3">
<div class="card" style="max-width:520px;margin:0 auto;padding:24px 20px;border-radius:16px;background:#ffffff;color:#1d1a16;font:16px/1.5 system-ui,-apple-system,'Segoe UI',Roboto,'PingFang SC','Microsoft YaHei','Noto Sans CJK SC',sans-serif">
<h1 style="margin:0 0 12px;font-size:24px;line-height:1.25">${escaped(heading)}</h1>${code === undefined ? '' : typedCode(code)}
${paragraphs}
${items}
${shown ? pickupCode(shown) : ''}
${action}
${facts}${letter.stop ? stopLine(letter.stop) : ''}
</div>
</div>
</body>
</html>
`;
}

const typedCode = (code: string): string =>
  `<p style="margin:16px 0;font:700 32px/1.2 ui-monospace,Menlo,Consolas,monospace;letter-spacing:4px">${escaped(code)}</p>`;

const stopLine = ({ reason, label, link }: NonNullable<Letter['stop']>): string =>
  `<p class="muted" style="margin:0;font-size:14px;color:#655d53">${escaped(reason)} <a href="${escaped(link)}" style="color:inherit">${escaped(label)}</a></p>`;

/**
 * The order's number, and its id as a QR code. Its squares are cells of a table, because many mail programs hide pictures.
 * Neighbours of the same colour share a cell, so that the mail stays small.
 */
function pickupCode({ label, orderId }: NonNullable<Letter['shown']>): string {
  const { size, data } = encode(orderId, { border: quietCells });
  const rows = data.map((row) => {
    const runs: { isOn: boolean; cells: number }[] = [];
    for (const isOn of row) {
      if (runs.at(-1)?.isOn === isOn) runs.at(-1)!.cells++;
      else runs.push({ isOn, cells: 1 });
    }
    const cells = runs.map(
      ({ isOn, cells: span }) => `<td colspan="${span}" bgcolor="${isOn ? '#000000' : '#ffffff'}"></td>`,
    );
    return `<tr height="${cellPixels}">${cells.join('')}</tr>`;
  });
  const columns = `<col width="${cellPixels}">`.repeat(size);
  return `<p style="margin:20px 0 4px">${escaped(label)}</p>
<p style="margin:0 0 12px;font:700 28px/1.2 ui-monospace,Menlo,Consolas,monospace;letter-spacing:2px">${orderNumber(orderId)}</p>
<table role="presentation" cellpadding="0" cellspacing="0" border="0" width="${size * cellPixels}" style="table-layout:fixed;border-collapse:collapse;background:#ffffff;font-size:0;line-height:0">${columns}${rows.join('')}</table>`;
}

/** The white border that scanners need. */
const quietCells = 4;
const cellPixels = 5;

const entities: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&#39;',
};
const escaped = (text: string): string => text.replaceAll(/[&<>"']/g, (character) => entities[character]!);
