import { describe, expect, it } from '@jest/globals';
import nodemailer from 'nodemailer';
import { throttlingReplies } from '../../support/smtp-refusals.js';
import { FailureStreak } from './failure-streak.js';
import { readFailure } from './smtp-failure.js';
import { smtpMessageOf } from './smtp-message.js';

describe('a failure', () => {
  it.each(throttlingReplies)('is throttling also as a greeting: %s, %s, %s', (_server, _at, response) => {
    expect(readFailure({ code: 'EPROTOCOL', command: 'CONN', response }, 'ann@shop.example').isThrottled).toBe(true);
  });

  it.each([
    ['no connection', { code: 'ESOCKET', command: 'CONN', syscall: 'connect' }, 'unreachable'],
    ['no answer', { code: 'ETIMEDOUT', command: 'CONN' }, 'unreachable'],
    ['a connection that is reset', { code: 'ESOCKET', command: 'CONN', syscall: 'read' }, 'deferred'],
    ['a connection that is closed', { code: 'ECONNECTION', command: 'CONN' }, 'deferred'],
    ['a sender that cannot be written', { code: 'EENVELOPE', command: 'API' }, null],
  ])("is the server's: %s", (_what, error, temporary) => {
    expect(readFailure(error, 'ann@shop.example')).toMatchObject({ cause: 'server', temporary });
  });

  it("is the recipient's, and no outage, if Nodemailer refuses the address", async () => {
    const to = '.ann@shop.example';
    const mail = smtpMessageOf({ to, subject: 'You won', text: '' }, { name: '', address: 'sales@shop.example' });
    const error = await nodemailer
      .createTransport({ jsonTransport: true })
      .sendMail(mail)
      .catch((refusal: unknown) => refusal);
    expect(readFailure(error, to)).toMatchObject({ cause: 'recipient', temporary: null });
  });

  it.each([
    '550 <quota@limit.example>: no such user',
    '550 Unrouteable address: domain LIMIT.example has no MX record',
  ])('is judged and described without the address in its reply: %s', (response) => {
    const error = { code: 'EENVELOPE', command: 'RCPT TO', responseCode: 550, response };
    expect(readFailure(error, 'quota@limit.example')).toEqual({
      cause: 'recipient',
      temporary: null,
      isThrottled: false,
      mayBeOneMailbox: false,
      text: 'the mail server: 550 EENVELOPE after RCPT TO',
    });
  });
});

describe('an outage', () => {
  it('shows in unclear replies at the third new recipient in a row', () => {
    const streak = new FailureStreak();
    const fail = (...names: string[]) => names.map((name) => streak.noteFailed(name, 'unclear'));
    expect(fail('a', 'a', 'b', 'c', 'a', 'd')).toEqual([false, false, false, true, false, true]);
    streak.noteAccepted('e');
    expect(fail('f')).toEqual([false]);
  });

  it('is not kept up by a mail that the server never takes, whatever the reply says', () => {
    const streak = new FailureStreak();
    const fail = (...names: string[]) => names.map((name) => streak.noteFailed(name, 'account'));
    expect(fail('a', 'a', 'b', 'a')).toEqual([true, false, true, true]);
    streak.noteAccepted('c');
    expect(fail('d', 'e', 'a', 'b')).toEqual([true, true, false, false]);
  });
});

it.each([
  ['Sale1.a_B-1.paid', 'Sale1.a_B-1.paid'],
  ['r.buyer-withdrew 1', 'r.buyer-withdrew%201'],
  ['.r..shipped <顺@>\r\n.', '%2er%2e.shipped%20%3c%e9%a1%ba%40%3e%0d%0a%2e'],
])('the Message-ID of %j has only what RFC 5322 allows', (id, written) => {
  const message = smtpMessageOf({ to: '', subject: '', text: '', id }, { name: '', address: 'shop@shop.example' });
  expect(message.messageId).toBe(`<${written}@shop.example>`);
});
