/** What a reader sees of a mail. */
export interface MailContent {
  subject: string;
  text: string;
  html: string | null;
}

/** Reads a mail as the notification service writes it: in UTF-8, as plain text, or with HTML as an alternative. */
export function readMail(raw: string): MailContent {
  const mail = partOf(raw);
  const boundary = /boundary="?([^";]+)/.exec(mail.header('content-type'))?.[1];
  const parts = boundary === undefined ? [mail] : mail.body.split(`--${boundary}`).slice(1, -1).map(partOf);
  const bodyOf = (type: string): string | null => {
    const part = parts.find(({ header }) => header('content-type').startsWith(type));
    return part ? decoded(part.body, part.header('content-transfer-encoding')).replaceAll('\r\n', '\n').trim() : null;
  };
  return { subject: decodedWords(mail.header('subject')), text: bodyOf('text/plain') ?? '', html: bodyOf('text/html') };
}

function partOf(text: string): { header: (name: string) => string; body: string } {
  const end = text.indexOf('\r\n\r\n');
  const head = text.slice(0, end).replaceAll(/\r\n[ \t]/g, ' ');
  return {
    header: (name) => new RegExp(`^${name}: *(.*)$`, 'im').exec(head)?.[1] ?? '',
    body: text.slice(end + 4),
  };
}

function decoded(body: string, encoding: string): string {
  if (encoding === 'base64') return Buffer.from(body, 'base64').toString('utf8');
  if (encoding !== 'quoted-printable') return body;
  const bytes = body
    .replaceAll('=\r\n', '')
    .replaceAll(/=([0-9A-F]{2})/g, (_, hex: string) => String.fromCodePoint(Number.parseInt(hex, 16)));
  return Buffer.from(bytes, 'latin1').toString('utf8');
}

/** RFC 2047. */
const decodedWords = (header: string): string =>
  header.replaceAll(/=\?UTF-8\?([BQ])\?([^?]*)\?=(?:\s+(?==\?))?/g, (_, kind: string, word: string) =>
    kind === 'B' ? decoded(word, 'base64') : decoded(word.replaceAll('_', ' '), 'quoted-printable'),
  );
