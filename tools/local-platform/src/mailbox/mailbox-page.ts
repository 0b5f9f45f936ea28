import escapeHtml from 'escape-html';
import type { MailContent } from './read-mail.js';

/** A mail that the local platform has sent. */
export interface ReceivedMail extends MailContent {
  id: number;
  to: string[];
  receivedAt: string;
}

/** The page that lists these mails. */
export const mailboxPage = (mails: readonly ReceivedMail[]): string => `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<meta name="color-scheme" content="light dark">
<title>Mailbox · Floodgate</title>
<style>
body { max-width: 44rem; margin: 2rem auto; padding: 0 1rem; font: 16px/1.5 system-ui, sans-serif; overflow-wrap: anywhere; }
article { margin-top: 1.5rem; border-top: 1px solid #8886; }
h2 { margin-bottom: 0; font-size: 1.15rem; }
pre { font: inherit; white-space: pre-wrap; }
</style>
<main>
<h1>Mailbox</h1>
<p>Emails sent by this platform, newest first. They never leave this machine. <a href="">Refresh</a></p>
${mails.length === 0 ? '<p>No emails yet. In the storefront, choose “Log in by email”.</p>' : mails.map(articleOf).join('\n')}
</main>
</html>
`;

const articleOf = ({ id, to, receivedAt, subject, text, html }: ReceivedMail): string => `<article>
<h2>${escapeHtml(subject)}</h2>
<small>To ${escapeHtml(to.join(', '))} · ${new Date(receivedAt).toLocaleTimeString('en-GB')}${html === null ? '' : ` · <a href="/mails/${id}">View as HTML</a>`}</small>
<pre>${escapeHtml(text)}</pre>
</article>`;
