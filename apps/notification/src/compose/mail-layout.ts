import { orderNumber } from '@floodgate/client';
import type { Frame, Link, Section } from './frame.js';
import type { Bill } from '../templates/mail-bill.js';
import type { MailContent } from '../templates/mail-content.js';

/** The mail as plain text. The log gets it alone, and a mail with its frame. */
export function plainText(content: MailContent, frame?: Frame): string {
  const { heading, code, sentences, goods, bill, details, button, shown, stop } = content;
  const parts = [
    heading,
    code,
    sentences.join('\n'),
    button && `${button.label}:\n${button.link}`,
    shown && `${shown.label}\n${orderNumber(shown.orderId)}`,
    ...(bill ? billText(bill) : [goods.join('\n')]),
    details.map(([name, value]) => `${name}: ${value}`).join('\n'),
    ...(frame?.sections.map(sectionText) ?? []),
    stop && `${stop.reason}\n${stop.label}: ${stop.link}`,
    frame?.questions,
    frame?.seller && sectionText(frame.seller),
    frame?.links.map(linkText).join('\n'),
    frame?.termsText && `${frame.termsText.title}\n\n${frame.termsText.text}`,
  ];
  return parts.filter(Boolean).join('\n\n');
}

function billText({ title, items, sums, notes }: Bill): string[] {
  const lines = items.map(({ text, price, note }) => `${text}${price ? `: ${price}` : ''}${note ? ` (${note})` : ''}`);
  return [
    [...(title ? [title] : []), ...lines].join('\n'),
    [...sums.map(({ name, value }) => `${name}: ${value}`), ...notes.map((parts) => parts.join(' '))].join('\n'),
  ];
}

const sectionText = ({ title, lines, links = [] }: Section): string =>
  [title, ...lines, ...links.map(linkText)].join('\n');

const linkText = ({ label, url }: Link): string => `${label}: ${url}`;
