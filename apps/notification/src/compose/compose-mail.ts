import { oneLine } from '../templates/mail-formats.js';
import type { MailContent } from '../templates/mail-content.js';
import { plainText } from './mail-layout.js';
import { frameOf, type MailFacts } from './frame.js';
import { frameTexts } from './frame-texts.js';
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

export function composeMail(written: MailContent, language: string, facts: MailFacts): ComposedMail {
  const content = withLinkWarning(written, language);
  const frame = frameOf(content, language, facts);
  const name = facts.shop?.name ?? content.seller?.name ?? '';
  return {
    senderName: headerText(name) || null,
    replyTo: facts.shop?.replyTo ?? null,
    subject: headerText(content.subject),
    text: plainText(content, frame),
    html: htmlMail(content, frame, language, facts),
  };
}

/** Added when the email is sent, because only then is it known whether the button leads to the shop's checkout, which gets no token. */
const withLinkWarning = (content: MailContent, language: string): MailContent =>
  content.linkedOrder === undefined
    ? content
    : { ...content, sentences: [...content.sentences, frameTexts(language).dontForward] };

/** In a header, mail programs decode what begins with `=?` (RFC 2047). An invisible word joiner keeps it as it was written. */
export const headerText = (text: string): string => oneLine(text).replaceAll('=?', '=\u2060?');
