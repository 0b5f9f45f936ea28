import { oneLine } from '../templates/letter.formats.js';
import type { Letter } from '../templates/letter.js';
import { plainText } from './letter.layout.js';
import { frameOf, type MailFacts } from './frame.js';
import { htmlMail } from './html-mail.js';

/** A mail that is ready to be sent. */
export interface ComposedMail {
  /** Null: the name in `MAIL_FROM`. */
  senderName: string | null;
  replyTo: string | null;
  subject: string;
  text: string;
  html: string;
}

export function composeMail(letter: Letter, language: string, facts: MailFacts): ComposedMail {
  const frame = frameOf(letter, language, facts);
  const name = facts.shop?.name ?? letter.seller?.name ?? '';
  return {
    senderName: headerText(name) || null,
    replyTo: facts.shop?.replyTo ?? null,
    subject: headerText(letter.subject),
    text: plainText(letter, frame),
    html: htmlMail(letter, frame, language, facts),
  };
}

/** In a header, mail programs decode what begins with `=?` (RFC 2047). An invisible word joiner keeps it as it was written. */
export const headerText = (text: string): string => oneLine(text).replaceAll('=?', '=\u2060?');
