import { textOn } from '@floodgate/contracts';
import { orderNumber } from '@floodgate/client';
import { wholePictureUrl, type PictureSize } from '@floodgate/contracts';
import type { MailContent } from '../templates/mail-content.js';
import { buttonColours, palettes } from './colours.js';
import type { Frame, Link, MailFacts, Section } from './frame.js';
import { billHtml } from './html-bill.js';
import { fixedFonts, fonts, layoutTable, lineAbove, muted, platePadding, styleSheet } from './html-styles.js';
import { markup, type Markup } from './markup.js';
import { pickupCode } from './pickup-code.js';

const { light } = palettes;
const widthPixels = 560;
const logoPixels = 40;

/**
 * The one layout of all mails: a single column, which fits on a phone. No fact stands only in a picture. All buyers of a sale load the
 * same addresses, so a picture does not tell who has read the mail.
 */
export function htmlMail(content: MailContent, frame: Frame, language: string, facts: MailFacts): string {
  const accent = facts.shop?.accentColor;
  // Inboxes show the first text of a mail beside its subject. Outlook knows no maximal width, so it gets a table.
  return markup`<!doctype html>
<html lang="${language}">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<meta name="color-scheme" content="light dark">
<meta name="supported-color-schemes" content="light dark">
<meta name="format-detection" content="telephone=no,date=no,address=no">
<title>${content.subject}</title>
${styleSheet(accent)}
</head>
<body class="page" style="margin:0;padding:0;background:${light.page}">
<div style="display:none;max-height:0;overflow:hidden">${content.sentences[0]}</div>
<div class="page" style="padding:16px 12px 24px;background:${light.page};color:${light.text};font-family:${fonts};font-size:16px;line-height:1.5;word-break:break-word">
<!--[if mso]><table role="presentation" width="${widthPixels}" align="center"><tr><td><![endif]-->
<div style="max-width:${widthPixels}px;margin:0 auto">
<div class="card" style="padding:24px 20px;border-top:4px solid ${buttonColours(accent, 'light').edge};border-radius:4px 4px 12px 12px;background:${light.card};color:${light.text}">
${header(frame, facts)}
${message(content, facts)}
${contents(content, facts)}
${frame.sections.map(section)}
</div>
${footer(content, frame)}
</div>
<!--[if mso]></td></tr></table><![endif]-->
</div>
</body>
</html>
`.text;
}

/** The logo keeps the background that it was made for, also in dark mode. Without pictures, the name stands in its place. */
function header({ name }: Frame, facts: MailFacts): Markup {
  const logo = pictureUrl(facts.shop?.logoUrl, 'small.png', facts);
  const type = 'font-size:18px;font-weight:700';
  if (logo === null)
    return markup`${name && markup`<div class="muted" dir="auto" style="${muted};padding-bottom:16px;${type}">${name}</div>`}`;
  const { backgroundColor = light.card } = facts.shop ?? {};
  const padding = backgroundColor === light.card ? '0' : platePadding;
  return markup`<div style="padding-bottom:20px"><div class="plate" style="display:inline-block;padding:${padding};border-radius:8px;background:${backgroundColor};vertical-align:top"><img src="${logo}" alt="${name}" height="${logoPixels}" style="display:block;height:auto;max-height:${logoPixels}px;max-width:220px;border:0;color:${textOn(backgroundColor)};${type}"></div></div>`;
}

/** What has happened, and what the buyer can do. */
function message({ heading, code, sentences, button, shown }: MailContent, facts: MailFacts): Markup {
  const { fill, text, edge } = buttonColours(facts.shop?.accentColor, 'light');
  const large = (digits: string): Markup =>
    markup`<p style="margin:12px 0;font-family:${fixedFonts};font-size:28px;font-weight:700;line-height:1.2;letter-spacing:2px">${digits}</p>`;
  return markup`<h1 style="margin:0 0 12px;font-size:24px;line-height:1.25">${heading}</h1>
${code && large(code)}
${sentences.map((sentence) => markup`<p style="margin:8px 0 0">${sentence}</p>`)}
${shown && markup`<p style="margin:16px 0 0">${shown.label}</p>${large(orderNumber(shown.orderId))}${pickupCode(shown.orderId)}`}
${button && markup`<p style="margin:20px 0 0"><a class="button" href="${button.link}" style="display:inline-block;padding:12px 28px;border:1px solid ${edge};border-radius:10px;background:${fill};color:${text};font-weight:600;text-align:center;text-decoration:none">${button.label}</a></p>`}`;
}

/** What the mail is about: the bill of an order or the picture of a sale, and the details. */
function contents({ bill, goods, details }: MailContent, facts: MailFacts): Markup {
  const picture = pictureUrl(facts.imageUrl ?? undefined, 'share.jpg', facts);
  const listed = bill ?? { items: goods.map((text) => ({ text })), sums: [], notes: [] };
  const rows = details.map(
    ([name, value]) =>
      markup`<tr><td class="muted" style="${muted};padding:2px 12px 2px 0;white-space:nowrap;vertical-align:top">${name}</td><td style="padding:2px 0;font-size:14px;line-height:1.45;text-align:right"><bdi>${value}</bdi></td></tr>`,
  );
  const about = markup`${billHtml(listed, (url) => pictureUrl(url, 'small.jpg', facts))}
${picture && markup`<img src="${picture}" alt="" width="320" style="display:block;width:auto;height:auto;max-width:100%;max-height:320px;margin-top:6px;border:0;border-radius:8px">`}`;
  return markup`${listed.items.length + listed.sums.length > 0 && block(bill?.title, about)}
${rows.length > 0 && block(undefined, markup`<table ${layoutTable}>${rows}</table>`)}`;
}

const block = (title: string | undefined, content: Markup): Markup =>
  markup`<div class="line" style="${lineAbove};margin-top:20px;padding-top:16px">${title && markup`<h2 style="margin:0 0 6px;font-size:16px">${title}</h2>`}${content}</div>`;

const section = ({ title, lines, links = [] }: Section): Markup =>
  block(title, markup`<div style="font-size:15px">${linesOf(lines)}${linksOf(links)}</div>`);

const linesOf = (lines: readonly string[]): Markup[] => lines.map((line) => markup`<div dir="auto">${line}</div>`);

const linksOf = (links: readonly Link[]): Markup[] =>
  links.map(
    ({ label, url }) =>
      markup`<a href="${url}" style="display:inline-block;margin-right:12px;padding:4px 0;color:inherit">${label}</a> `,
  );

function footer({ stop }: MailContent, { questions, seller, links, termsText }: Frame): Markup {
  const paragraphs = [
    questions,
    stop && markup`${stop.reason} ${linksOf([{ label: stop.label, url: stop.link }])}`,
    seller && markup`<strong>${seller.title}</strong>${linesOf(seller.lines)}`,
    links.length > 0 && linksOf(links),
  ];
  const text = termsText?.text.split('\n').map((line) => markup`${line}<br>`);
  return markup`<div class="muted" style="${muted};padding:4px 20px 0">
${paragraphs.map((content) => content && markup`<div style="margin-top:14px">${content}</div>`)}
${termsText && block(termsText.title, markup`<div dir="auto">${text}</div>`)}
</div>`;
}

/** The address from which a mail loads a picture. Null if it has none, or is an SVG, which Gmail and Outlook do not show. */
function pictureUrl(url: string | undefined, size: PictureSize, { publicUrl }: MailFacts): string | null {
  const whole = url === undefined ? null : wholePictureUrl(url, size, publicUrl ?? undefined);
  return whole !== null && /^https?:/.test(whole) && !/\.svg$/i.test(new URL(whole).pathname) ? whole : null;
}
