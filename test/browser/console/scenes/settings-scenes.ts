import { inMinutes, type Scenes } from '../scene.js';

const roles = ['operator'];
const page = (...items: object[]) => ({ items, nextCursor: null });
/** No sale is open. */
const quiet = { 'GET /v1/admin/sales': page() };
const toggle = (name: string, value: boolean | number, meaning: string, changes: object = {}) => ({
  name,
  value,
  default: value,
  type: typeof value === 'boolean' ? 'boolean' : 'integer',
  meaning,
  changedAt: null,
  changedBy: null,
  ...changes,
});
const line = (saleId: string, changes: object) => ({
  saleId,
  state: 'calling',
  at: inMinutes(0),
  drawAt: inMinutes(-2),
  opensAt: inMinutes(-1),
  joined: 23_400,
  counter: 5_210,
  last: 23_414,
  waiting: 18_204,
  stillSince: null,
  unitsLeft: 3_412,
  ...changes,
});

export const scenes: Scenes = {
  switches: {
    roles,
    at: '#/settings',
    answers: {
      ...quiet,
      'GET /v1/admin/switches': page(
        toggle('reservations.enabled', true, 'Off: every reservation is refused as UNAVAILABLE, replays too.'),
        toggle('payments.enabled', false, 'Off: new payments are blocked, but those in progress continue.', {
          default: true,
          changedBy: 'li.wei@example.com',
        }),
        toggle('streams.open-max', 20_000, 'Maximum open event streams per gateway.', { min: 0, max: 200_000 }),
      ),
      'PUT /v1/admin/switches/reservations.enabled': toggle('reservations.enabled', false, ''),
    },
    act: (page) => page.locator('.switch-value button').first().click(),
    shows: '.notices button',
  },
  lines: {
    roles,
    at: '#/settings/lines',
    answers: {
      ...quiet,
      'GET /v1/admin/lines': {
        reservationsPerSecond: 287,
        calling: true,
        items: [
          line('Autumn2026', {
            title: 'Autumn sale',
            items: [{ itemId: 'Autumn2026-1', waiting: 18_204, servedUpToRank: 5_210 }],
          }),
          line('Kettles', {
            title: 'Kettle week',
            state: 'joining',
            counter: 0,
            waiting: 812,
            unitsLeft: 400,
            stillSince: inMinutes(-3),
          }),
        ],
      },
    },
    shows: '.list tbody tr:has-text("Autumn sale")',
  },
  block: {
    roles,
    at: '#/settings/blocks?account=bot-17',
    answers: quiet,
    act: (page) => page.locator('.empty button').click(),
    shows: 'dialog[open] input',
    expectedErrors: /404/,
  },
  inventory: {
    roles,
    at: '#/settings/inventory?sku=mug%20%2F%20blue',
    answers: {
      ...quiet,
      'GET /v1/admin/inventory/mug%20%2F%20blue': {
        skuId: 'mug / blue',
        merchantId: 'm',
        units: 120,
        taken: 33,
        short: 2,
        onShelf: 87,
        setAside: 70,
        free: 17,
      },
    },
    shows: '.facts',
  },
  channels: {
    roles,
    at: '#/settings/channels',
    answers: {
      ...quiet,
      'GET /v1/admin/channels': page(
        {
          name: 'on-call',
          kind: 'slack',
          leadsTo: 'hooks.slack.com',
          signed: false,
          hears: ['alerts', 'digests'],
          savedBy: 'ann',
          savedAt: inMinutes(-9_000),
          lastSentAt: inMinutes(-7),
          waiting: 0,
          lastError: null,
        },
        {
          name: 'warehouse',
          kind: 'webhook',
          leadsTo: 'erp.example.com',
          signed: true,
          hears: ['digests'],
          savedBy: 'ann',
          savedAt: inMinutes(-9_000),
          lastSentAt: null,
          waiting: 3,
          lastError: 'status 500',
        },
      ),
    },
    shows: '.list tbody tr',
  },
  'blocked-port': {
    roles,
    at: '#/settings/channels',
    answers: {
      ...quiet,
      'GET /v1/admin/channels': page(),
      'PUT /v1/admin/channels/chat': {
        warnings: ["The platform's network allows calls only to port 443, not to 8443."],
      },
    },
    act: async (tab) => {
      await tab.fill('input[name=name]', 'chat');
      await tab.fill('input[name=url]', 'https://chat.example.com:8443/hook');
      await tab.click('form.card button.primary');
    },
    shows: 'form .notice.warn',
  },
  installation: {
    roles,
    at: '#/settings/installation',
    answers: {
      ...quiet,
      'GET /v1/admin/doctor/report': {
        report: {
          result: 'failed',
          checkedAt: inMinutes(-90),
          findings: [
            { check: 'postgres', result: 'ok', text: 'Postgres 18.1 answers.' },
            {
              check: 'witness',
              result: 'warning',
              text: 'No witness is set up.',
              advice: 'For raffles, set WITNESS_URLS.',
            },
            {
              check: 'alerts',
              result: 'failed',
              text: 'No channel hears alerts.',
              advice: 'Add one with `floodgate channels add`.',
            },
          ],
        },
      },
    },
    shows: '.findings .chip.bad',
  },
  rehearsal: {
    roles,
    at: '#/settings/rehearsal',
    answers: {
      'GET /v1/admin/sales': ({ query }) =>
        query.get('state') === 'ARMED'
          ? page({ id: 'Autumn2026', title: 'Autumn sale', state: 'ARMED', opensAt: inMinutes(900) })
          : page(),
    },
    shows: '.command',
  },
};
