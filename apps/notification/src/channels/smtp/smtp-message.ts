import type { SendMailOptions } from 'nodemailer';

export interface Sender {
  /** May be empty. */
  name: string;
  address: string;
}

export interface MailMessage {
  to: string;
  subject: string;
  text: string;
  html?: string;
  /** Replaces the name in `MAIL_FROM`. */
  senderName?: string | null;
  replyTo?: string | null;
  /** Any text that identifies the mail. Each attempt has the same, so that mailboxes and relays can recognise a repeated mail. */
  id?: string;
  /** A POST to this URL stops such mails (RFC 8058). */
  stopLink?: string;
}

/** The mail with its headers, for Nodemailer. Addresses are objects, so that Nodemailer reads no list of recipients into them. */
export function smtpMessageOf(mail: MailMessage, from: Sender): SendMailOptions {
  const { to, subject, text, html, senderName, replyTo, id, stopLink } = mail;
  return {
    from: { name: senderName ?? from.name, address: from.address },
    to: { name: '', address: to },
    subject,
    text,
    ...(html === undefined ? {} : { html }),
    ...(replyTo ? { replyTo: { name: '', address: replyTo } } : {}),
    ...(id === undefined ? {} : { messageId: `<${dotAtomOf(id)}@${from.address.split('@')[1]}>` }),
    headers: { 'auto-submitted': 'auto-generated', ...(stopLink === undefined ? {} : stopHeaders(stopLink)) },
  };
}

/** RFC 5322, 3.6.4: a Message-ID has no blanks, and dots only between other characters. An id may contain a merchant's tracking number. */
const dotAtomOf = (id: string): string =>
  id.replaceAll(/[^\w.-]|^\.|\.(?=\.|$)/gu, (character) =>
    Buffer.from(character).toString('hex').replaceAll(/../g, '%$&'),
  );

/** `prepared`: a folded line would break the link for some mail programs. */
const stopHeaders = (link: string) => ({
  'List-Unsubscribe': { prepared: true, value: `<${link}>` },
  'List-Unsubscribe-Post': 'List-Unsubscribe=One-Click',
});
