/** A reply of a mail server, and the step at which it comes. `{to}` stands for the recipient. */
export interface SmtpRefusal {
  at: 'CONNECT' | 'AUTH' | 'MAIL FROM' | 'RCPT TO' | 'DATA';
  reply: string;
}

type Row = readonly [server: string, at: SmtpRefusal['at'], reply: string];

/** Replies that can only be about our own account's quota for the day. */
export const dailyQuotaReplies: readonly Row[] = [
  ['Gmail', 'DATA', '550 5.4.5 Daily user sending limit exceeded'],
  ['Gmail', 'RCPT TO', '550 5.4.5 Daily sending quota exceeded'],
  ['Gmail', 'DATA', '550 5.7.1 Daily SMTP relay limit exceeded for user'],
  ['Microsoft 365', 'DATA', '554 5.2.0 STOREDRV.Submission.Exception:SubmissionQuotaExceededException'],
  ['Amazon SES', 'DATA', '454 Throttling failure: Daily message quota exceeded'],
];

/**
 * Replies with which a server refuses all mails of an account. They are from the providers' pages and from reports
 * of their users, and some are shortened. Providers seldom name the step, so quotas appear at several.
 */
export const outageReplies: readonly Row[] = [
  ...dailyQuotaReplies,
  ['Gmail', 'RCPT TO', '450 4.2.1 Peak SMTP relay limit exceeded for customer'],
  ['Gmail', 'MAIL FROM', '421 4.7.0 Try again later, closing connection.'],
  ['Gmail', 'AUTH', '534 5.7.9 Application-specific password required'],
  ['Microsoft 365', 'DATA', '554 5.2.2 mailbox full; STOREDRV.Submission.Exception:QuotaExceededException'],
  ['Microsoft 365', 'RCPT TO', '550 5.2.255 Sender throttled due to continuous invalid recipients errors.'],
  ['Amazon SES', 'DATA', '554 Message rejected: Email address is not verified.'],
  ['Amazon SES', 'DATA', '451 Temporary service failure'],
  ['Amazon SES', 'AUTH', '535 Authentication Credentials Invalid'],
  ['QQ', 'DATA', '550 Connection frequency limited'],
  ['QQ', 'RCPT TO', '550 Sender frequency limited.'],
  ['QQ', 'DATA', '550 Mail content denied.'],
  ['Postfix', 'RCPT TO', '450 4.7.1 <{to}>: Recipient address rejected: Policy Rejection- Quota Exceeded.'],
  ['Postfix', 'RCPT TO', '554 5.7.1 <{to}>: Recipient address rejected: Email Sending Quota Exceeded'],
  [
    'Postfix',
    'RCPT TO',
    '550 5.1.0 <shop@shop.example>: Sender address rejected: User unknown in virtual mailbox table',
  ],
  ['Exchange', 'RCPT TO', '550 5.7.1 Unable to relay for {to}'],
  ['a web host', 'RCPT TO', '550 Requested action not taken: mailbox unavailable'],
  ['a web host', 'MAIL FROM', '550 5.7.1 Service unavailable; client [192.0.2.1] blocked using zen.spamhaus.org'],
];

/** Replies with which a working server asks for a lower rate. */
export const throttlingReplies: readonly Row[] = [
  ['Amazon SES', 'DATA', '454 Throttling failure: Maximum sending rate exceeded'],
  ['Amazon SES', 'CONNECT', '421 Too many concurrent SMTP connections'],
  ['Microsoft 365', 'DATA', '432 4.3.2 Concurrent connections limit exceeded.'],
  ['a web host', 'MAIL FROM', '451 4.7.1 Rate limit exceeded, try again later'],
  ['a web host', 'RCPT TO', '450 4.7.1 <{to}>: Recipient address rejected: Too many messages, slow down'],
];

/** Temporary errors at each step, whose wording must not matter. */
export const temporaryReplies: readonly Row[] = [
  ['a web host', 'CONNECT', '421 4.3.2 Service not available'],
  ['a web host', 'AUTH', '454 4.7.0 Temporary authentication failure'],
  ['Amazon SES', 'MAIL FROM', '451 4.4.2 Timeout waiting for data from client.'],
  ['Postfix', 'MAIL FROM', '450 4.7.1 Error: too much mail from 192.0.2.1'],
  ['Postfix', 'RCPT TO', '450 4.7.1 Error: too many recipients from 192.0.2.1'],
  ['Postfix', 'RCPT TO', '451 4.3.0 <{to}>: Temporary lookup failure'],
  ['Amazon SES', 'DATA', '451 Temporary service failure'],
];

/** Replies about one recipient, each with the problem that its mail gets. */
export const recipientReplies: readonly (readonly [...Row, problem: string])[] = [
  ['Gmail', 'RCPT TO', '550 5.1.1 The email account that you tried to reach does not exist.', 'recipient-refused'],
  ['Gmail', 'RCPT TO', '452 4.2.2 The email account that you tried to reach is over quota.', 'mailbox-unavailable'],
  [
    'Gmail',
    'RCPT TO',
    '450 4.2.1 The user you are trying to contact is receiving mail too quickly.',
    'mailbox-unavailable',
  ],
  ['QQ', 'RCPT TO', '550 Mailbox not found.', 'recipient-refused'],
  ['QQ', 'RCPT TO', '501 Bad address syntax.', 'recipient-refused'],
  ['QQ', 'RCPT TO', '550 Mailbox unavailable or access denied', 'rejected'],
  ['QQ', 'DATA', '550 Mail content denied.', 'rejected'],
  [
    'Postfix',
    'RCPT TO',
    '550 5.1.1 <{to}>: Recipient address rejected: User unknown in relay recipient table',
    'recipient-refused',
  ],
  ['Postfix', 'RCPT TO', '450 4.1.2 <{to}>: Recipient address rejected: Domain not found', 'mailbox-unavailable'],
  ['Exim', 'RCPT TO', '550 Mailbox is full / Blocks limit exceeded / Inode limit exceeded', 'mailbox-unavailable'],
  ['a web host', 'RCPT TO', '550 Mailbox is full', 'mailbox-unavailable'],
  ['a web host', 'RCPT TO', '550 Mailbox quota exceeded', 'mailbox-unavailable'],
  ['a web host', 'RCPT TO', '552 Requested mail action aborted: exceeded storage allocation', 'mailbox-unavailable'],
  ['Dovecot', 'DATA', '552 5.2.2 <{to}> Quota exceeded (mailbox for user is full)', 'mailbox-unavailable'],
  ['a web host', 'RCPT TO', '550 5.7.1 <{to}>: Recipient address rejected: Account suspended', 'rejected'],
  ['a web host', 'RCPT TO', '550 This mailbox is suspended', 'mailbox-unavailable'],
  ['a web host', 'DATA', '554 Recipient is blocked', 'mailbox-unavailable'],
  ['a web host', 'RCPT TO', '450 4.7.1 Rate limit exceeded for this recipient', 'rejected'],
  ['a web host', 'RCPT TO', '450 4.7.1 Daily message quota exceeded for this recipient', 'rejected'],
  ['Sendmail', 'RCPT TO', '550 {to}... User unknown', 'recipient-refused'],
];
