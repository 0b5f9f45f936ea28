import { once } from 'node:events';
import { get, type IncomingMessage } from 'node:http';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import nodemailer from 'nodemailer';
import { Mailbox } from './mailbox.js';

let mailbox: Mailbox;
beforeAll(async () => {
  mailbox = await Mailbox.start();
});
afterAll(() => mailbox.stop());

const read = (place: string): Promise<Response> => fetch(mailbox.url + place);

it('lists mails in any language as JSON, and as a page on which their texts stay text', async () => {
  const mails = [
    { to: 'ann@shop.example', subject: `Grüße <b>${'and more '.repeat(12)}x`, text: `a = ä\n${'long '.repeat(30)}x` },
    {
      to: 'bo@xn--mller-kva.example',
      subject: '您的登录验证码'.repeat(6),
      text: '验证码\n\n123456',
      html: '<p>验证码</p>',
    },
  ];
  const transport = nodemailer.createTransport(mailbox.smtpUrl);
  for (const mail of mails) await transport.sendMail({ from: 'shop@localhost', ...mail });
  const listed = mails.map((mail) => ({ html: null, ...mail, to: [mail.to] })).toReversed();
  expect(await (await read('/mails')).json()).toMatchObject(listed);
  expect(await (await read('/mails?to=Bo@müller.example')).json()).toMatchObject([listed[0]!]);
  expect(await (await read('/')).text()).toContain('Grüße &lt;b&gt;');
  expect(await (await read('/mails/2')).text()).toBe('<p>验证码</p>');
});

it('answers no page of another host', async () => {
  const request = get(`${mailbox.url}/mails`, { headers: { host: 'shop.example:80' } });
  const [response] = (await once(request, 'response')) as [IncomingMessage];
  expect(response.resume().statusCode).toBe(403);
});
