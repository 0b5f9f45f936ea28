import type { Schemas } from '@floodgate/client';
import type { SampleKind } from '../../../../apps/notification/src/samples/sample-mails.js';
import { sampleMail } from '../../../../apps/notification/src/samples/sample-mail.js';
import { pottery, shopSettings } from '../../../../apps/notification/src/support/sample-shops.js';
import { inMinutes, refused, type GivenResponse, type Scene, type Scenes } from '../scene.js';
import { orderOf, pageOf, sales } from './orders-scenes.js';

const { logoUrl: _, ...shop } = pottery;

function preview({ query }: { query: URLSearchParams }): Schemas['MailPreview'] {
  const reader = { language: query.get('language')!, timeZone: 'UTC' };
  const { senderName, ...mail } = sampleMail(
    query.get('kind') as SampleKind,
    { shop, sale: null, reader },
    shopSettings,
  );
  return { from: { name: senderName!, address: 'shop@sales.example' }, ...mail };
}

const testing = (response: GivenResponse, view: string): Omit<Scene, 'shows'> => ({
  roles: ['merchant'],
  at: `#/mails?kind=shipped&view=${view}`,
  answers: {
    'GET /v1/admin/sales': sales,
    'GET /v1/admin/mail-preview': preview,
    'POST /v1/admin/test-mails': response,
  },
  // The test's own tools try to run in the frame, whose sandbox stops them.
  expectedErrors: /Blocked script execution in '\S+mail-frame'/,
  act: async (page) => {
    await (view === 'text' ? page.locator('.mail pre') : page.frameLocator('.mail-frame').locator('h1')).waitFor();
    await page.locator('input[name=to]').fill('ann@pottery.example');
    await page.keyboard.press('Enter');
  },
});

const order = orderOf(1, { accountId: 'liwei' });
const mailOf = (kind: string, subject: string, more: Partial<Schemas['BuyerMail']>): Schemas['BuyerMail'] => ({
  id: kind,
  kind,
  subject,
  saleId: 'S1',
  state: 'sent',
  createdAt: inMinutes(-9),
  canSendAgain: false,
  ...more,
});
const aboutOrder: Schemas['BuyerMails'] = {
  items: [
    mailOf('created', 'Please pay for your order 7Q2K01', { sentAt: inMinutes(-12) }),
    mailOf('paid', 'Order 7Q2K01 is confirmed', {
      state: 'failed',
      problem: 'recipient-refused',
      error: 'the mail server: 550 5.1.1 EENVELOPE after RCPT TO',
      timesSentAgain: 1,
      canSendAgain: true,
    }),
    mailOf('shipped', 'Order 7Q2K01 is on its way', { state: 'waiting', problem: 'outage' }),
  ],
  byMail: true,
  address: 'li.wei@buyers.example',
  serverDownSince: inMinutes(-3),
};
const ofSale = { saleId: 'S1', saleTitle: 'Autumn sale', canSendAgain: false };
const responses = {
  'GET /v1/admin/sales': sales,
  'GET /v1/admin/orders': pageOf([order]),
  [`GET /v1/admin/orders/${order.id}`]: order,
  [`GET /v1/admin/orders/${order.id}/mails`]: aboutOrder,
  'GET /v1/admin/persons/liwei/story': {
    accountId: 'liwei',
    events: [{ at: inMinutes(-9), saleId: 'S1', orderId: order.id, text: 'x' }],
  },
  'GET /v1/admin/persons/liwei/mails': {
    items: [
      { ...ofSale, kind: 'not-drawn', state: 'sent', sentAt: inMinutes(-30) },
      { ...ofSale, kind: 'reminder', state: 'failed', problem: 'too-late' },
    ],
    byMail: true,
  } satisfies Schemas['BuyerMails'],
};

export const scenes: Scenes = {
  'test-sent': { ...testing({ isSent: true }, 'light'), shows: '.test-mail [role=status]' },
  'test-failed': {
    ...testing({ isSent: false, problem: 'outage', error: 'the mail server: 535 5.7.8 EAUTH' }, 'dark'),
    shows: '.test-mail [role=alert]',
  },
  'too-many-tests': {
    ...testing(
      refused(429, 'RATE_LIMITED', {
        detail: 'Test mails go to at most 5 addresses in 24 hours.',
        reason: 'too-many-test-addresses',
        params: { max: 5 },
        retryAfterMs: 8e7,
      }),
      'text',
    ),
    shows: '.test-mail [role=alert] p:has-text("24")',
    expectedErrors: /429/,
  },
  'of-a-buyer': { roles: ['support'], at: '#/support/liwei', answers: responses, shows: '.buyer-mails li button' },
  'send-again': {
    roles: ['merchant'],
    at: `#/orders/${order.id}`,
    answers: responses,
    act: (page) => page.locator('.buyer-mails li button').click(),
    shows: 'dialog .consequence',
  },
};
