/**
 * Whose fault a failure is.
 * - `server`: it came before the server knew the recipient, or names our daily quota, so every mail would fail.
 * - `account`: the reply names our quota, our rate, our sender or our rights, or defers an email whose recipient was accepted.
 * - `recipient`: the address does not exist or is invalid.
 * - `mailbox`: the mailbox takes no mail at the moment.
 * - `unclear`: any other reply.
 */
export type FailureCause = 'server' | 'account' | 'recipient' | 'mailbox' | 'unclear';

/** `deferred`: a 4xx reply, throttling or a dropped connection. `unreachable`: no connection could be opened. */
export type TemporaryKind = 'deferred' | 'unreachable';

export interface SmtpFailure {
  cause: FailureCause;
  /** Null if trying again in a moment won't help, as with a wrong password or a full mailbox. */
  temporary: TemporaryKind | null;
  /** Whether the server asks for fewer emails per second or fewer connections. */
  isThrottled: boolean;
  /** Whether a single mailbox could be behind the reply, even if it sounds like our account. */
  mayBeOneMailbox: boolean;
  /** Only codes, because the server's words may contain the address. */
  text: string;
}

/** The fields that we use of Nodemailer's errors. */
interface NodemailerError {
  code?: string;
  command?: string;
  response?: string;
  responseCode?: number;
  syscall?: string;
  rejected?: string[];
}

const accountWords =
  /quota|limit|throttl|frequen|too many|exceed|relay|authenticat|sender|send ?as|not verified|not authori[sz]ed|suspended|paused|blocked|credits|storedrv/i;
const unknownRecipientWords =
  /(?:user|recipient|mailbox|address|account) (?:is )?(?:unknown|not found|(?:does )?not exist)|(?:unknown|no such|invalid|illegal|non-existent|unroute?able) (?:user|recipient|mailbox|address|account)|bad address syntax/i;
/** RFC 3463 and 7505: an unknown mailbox or domain, bad syntax, a mailbox that has moved or is disabled, and a domain without mail. */
const unknownRecipientStatus = /^5\.(?:1\.(?:1|2|3|6|10)|2\.1)$/;
/** A full mailbox, one that gets too much mail, and an address that cannot be checked now. */
const busyMailboxStatus = /^(?:[45]\.2\.2|4\.2\.[01]|4\.1\.[12])$/;
/** Many servers report a full mailbox without a status, and with words such as "quota" and "limit". */
const fullMailboxWords =
  /(?:mailbox|inbox|mail ?folder)\b.{0,20}\b(?:full|quota|size limit|storage)|(?:user|recipient) (?:is )?over ?quota|exceeded storage alloc/i;
/** Microsoft 365 says "mailbox full" about the sender's mailbox, and adds STOREDRV. */
const senderWords = /relay|send(?:er|ing)|storedrv/i;
/** A bare "quota exceeded" doesn't say whose quota it is. */
const storageWords = /quota|storage|disk|space|\bfull\b/i;
const rateWords =
  /\brate\b|ratelimit|throttl|slow down|too (?:fast|quickly)|per (?:second|minute)|too many (?:\w+ ){0,2}(?:connections|messages|e?mails|requests)|concurrent connections/i;
/** Slowing down does not help against a limit that lasts for hours, or against a penalty. */
const lastingWords = /daily|\bday\b|hour|month|quota|invalid|unsolicited/i;
/** How Amazon SES, Gmail and Microsoft 365 say that our account has used up its day. SES uses a 4xx code, but it lasts for hours too. */
const dailyQuotaWords =
  /daily (?:message quota|(?:user )?sending (?:quota|limit)|SMTP relay limit) exceeded|SubmissionQuotaExceeded/i;
const suspendedWords = /suspended|paused|blocked|suppress/i;
/** Postfix starts most refusals with "Recipient address rejected", whoever is at fault. */
const recipientWords = /\brecipient\b(?! address rejected)|mailbox|receiv|\bto this (?:user|address|domain)/i;

/**
 * Reads an error of Nodemailer. The reply code alone says little: providers report a used-up quota with a 5xx, also after RCPT TO. So a
 * failure is the recipient's only if the reply says so.
 */
export function readFailure(error: unknown, recipient: string): SmtpFailure {
  const { code = 'no reason', command, response = '', responseCode, rejected } = error as NodemailerError;
  const status = /^\d{3}[ -]#?([45]\.\d{1,3}\.\d{1,3})\b/.exec(response)?.[1];
  const text = `the mail server: ${[responseCode, status, code, command && `after ${command}`].filter(Boolean).join(' ')}`;
  // Nodemailer itself refuses some rare addresses, such as one that starts with a dot.
  if (command === 'API' && rejected?.length)
    return { cause: 'recipient', temporary: null, isThrottled: false, mayBeOneMailbox: false, text };
  const isAboutMail = (code === 'EENVELOPE' || code === 'EMESSAGE') && (command === 'RCPT TO' || command === 'DATA');
  const words = withoutAddresses(response, recipient);
  if (dailyQuotaWords.test(words) && !recipientWords.test(words))
    return { cause: 'server', temporary: null, isThrottled: false, mayBeOneMailbox: false, text };
  const cause =
    isAboutMail && responseCode !== undefined
      ? causeOf({ responseCode, status: status ?? '', words, command })
      : 'server';
  const isAboutRecipient = cause === 'recipient' || cause === 'mailbox' || recipientWords.test(words);
  const isThrottled = !isAboutRecipient && rateWords.test(words) && !lastingWords.test(words);
  const temporary = isThrottled ? 'deferred' : cause === 'mailbox' ? null : temporaryKindOf(error as NodemailerError);
  const isAboutAccount = isThrottled || (temporary !== null && command === 'DATA' && !isAboutRecipient);
  const mayBeFull = storageWords.test(words) && !senderWords.test(words);
  const mayBeOneMailbox = cause !== 'server' && (temporary !== null || mayBeFull);
  return {
    cause: cause === 'unclear' && isAboutAccount ? 'account' : cause,
    temporary,
    isThrottled,
    mayBeOneMailbox,
    text,
  };
}

function temporaryKindOf({ code, responseCode, syscall }: NodemailerError): TemporaryKind | null {
  if (responseCode) return responseCode >= 400 && responseCode < 500 ? 'deferred' : null;
  if (code === 'ECONNECTION' || syscall === 'read' || syscall === 'write') return 'deferred';
  return code === 'ESOCKET' || code === 'ETIMEDOUT' || code === 'EDNS' ? 'unreachable' : null;
}

interface Reply {
  responseCode: number;
  /** The enhanced status code, or empty. */
  status: string;
  words: string;
  command: 'RCPT TO' | 'DATA';
}

function causeOf({ responseCode, status, words, command }: Reply): FailureCause {
  if (command === 'RCPT TO') {
    // Postfix refuses a sender only here. For an unknown recipient it may name its "relay recipient table".
    if (unknownRecipientStatus.test(status) && !/sender|quota|limit/i.test(words)) return 'recipient';
  }
  const hasMailboxStatus = command === 'RCPT TO' ? busyMailboxStatus.test(status) : status.endsWith('.2.2');
  if ((hasMailboxStatus || fullMailboxWords.test(words)) && !senderWords.test(words)) return 'mailbox';
  if (responseCode === 421) return 'account';
  if (accountWords.test(words)) return ownerOfLimit(words, command);
  // After DATA, an invalid address may be our own, so the reply must name the recipient.
  const namesRecipient = command === 'RCPT TO' || /recipient/i.test(words);
  return responseCode >= 500 && namesRecipient && unknownRecipientWords.test(words) ? 'recipient' : 'unclear';
}

/** Words such as "suspended" and "limit" can describe the recipient's account as well as ours. */
function ownerOfLimit(words: string, command: Reply['command']): FailureCause {
  const isSuspended = suspendedWords.test(words);
  if (senderWords.test(words)) return 'account';
  if (recipientWords.test(words)) return isSuspended ? 'mailbox' : 'unclear';
  return isSuspended && (command === 'RCPT TO' || !/\byour\b/i.test(words)) ? 'unclear' : 'account';
}

/** Servers repeat the address, which a stranger can choose at the login. `quota@limit.example` must not look like an outage. */
function withoutAddresses(response: string, recipient: string): string {
  const domain = recipient.slice(recipient.indexOf('@') + 1).toLowerCase();
  return response
    .split(/\s+/)
    .filter((word) => !word.includes('@') && !word.includes('://') && !word.toLowerCase().includes(domain))
    .join(' ');
}
