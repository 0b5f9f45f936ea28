import { addressLines, sellerOf, type Recipient, type Seller, type ShopProfile } from '@floodgate/contracts';
import { oneLine } from '../templates/mail-formats.js';
import type { MailContent } from '../templates/mail-content.js';
import { frameTexts } from './frame-texts.js';

/** What other services know about a mail when it is sent. */
export interface MailFacts {
  shop: ShopProfile | null;
  /** The picture that the mail asks for. */
  imageUrl: string | null;
  /** The text of the terms that the mail names. */
  termsText: string | null;
  recipient: Recipient | null;
  /** The gateway's address, for pictures on its host. */
  publicUrl: string | null;
  /** Heads the mails that belong to no shop. It may be empty. */
  platformName: string;
}

export interface Link {
  label: string;
  url: string;
}

/** A title with lines of plain text. */
export interface Section {
  title: string;
  lines: string[];
  links?: Link[];
}

/** What a mail shows besides its mail, in the buyer's language. */
export interface Frame {
  /** It may be empty. */
  name: string;
  /** The delivery address and the terms, as far as the mail has them. */
  sections: Section[];
  /** How to reach the shop. */
  questions: string | null;
  seller: Section | null;
  links: Link[];
  /** The merchant's own text. It comes last, because mail programs cut long mails off. */
  termsText: { title: string; text: string } | null;
}

type Texts = ReturnType<typeof frameTexts>;

export function frameOf(content: MailContent, language: string, facts: MailFacts): Frame {
  const { shop, recipient, termsText } = facts;
  const t = frameTexts(language);
  const seller = content.seller ?? (shop && sellerOf(shop));
  // An order keeps its terms, which may be older than those of the shop. The confirmation has their link in a section of its own.
  const { termsUrl = shop?.termsUrl } = content;
  const pages = { ...shop, termsUrl: content.terms ? undefined : (termsUrl ?? undefined) };
  return {
    name: oneLine(shop?.name ?? seller?.name ?? facts.platformName),
    sections: [
      ...(recipient ? recipientSections(content, recipient, language) : []),
      ...(content.terms ? [termsSection(content.terms, termsText !== null, t)] : []),
    ],
    questions: shop?.replyTo ? t.questions(shop.replyTo) : null,
    seller: seller && { title: t.seller, lines: linesOfSeller(seller, t) },
    links: (['imprintUrl', 'termsUrl', 'returnsUrl', 'privacyUrl'] as const).flatMap((page) =>
      linkTo(pages[page], t.links[page]),
    ),
    termsText: termsText === null ? null : { title: t.fullText, text: termsText.trim().replaceAll(/\r\n?/g, '\n') },
  };
}

function recipientSections({ savedRecipientOf }: MailContent, recipient: Recipient, language: string): Section[] {
  if (!recipient.lines && savedRecipientOf === undefined) return [];
  const t = frameTexts(language);
  const contact = savedRecipientOf === undefined ? [] : [recipient.phone, recipient.mail];
  const lines = [...addressLines(recipient, language), ...contact].flatMap((line) => (line ? oneLine(line) : []));
  return [{ title: recipient.lines ? t.address : t.contact, lines }];
}

const linesOfSeller = ({ name, legalName = name, address = [], taxNumber }: Seller, t: Texts): string[] =>
  [legalName, ...address, ...(taxNumber ? [t.taxNumber(taxNumber)] : [])].map(oneLine);

const termsSection = ({ url, version }: NonNullable<MailContent['terms']>, hasText: boolean, t: Texts): Section => ({
  title: t.terms,
  lines: [[t.agreed(version ? oneLine(version) : null), t.withdraw, ...(hasText ? [t.keep] : [])].join(' ')],
  links: linkTo(url, t.links.termsUrl),
});

/** Parsing removes the line breaks and encodes the blanks that a stored address may have. */
const linkTo = (url: string | undefined, label: string): Link[] =>
  url !== undefined && URL.canParse(url) ? [{ label, url: new URL(url).href }] : [];
