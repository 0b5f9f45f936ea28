import type { View } from '@floodgate/contracts';

import { codeOf, type Answered, type Call } from './buyers/http-client.js';
import { persist } from './buyers/persist.js';
import { pictureOf, shopTitle } from './plan/presentation.js';
import type { Scenario } from './plan/scenario-file.js';
import { signToken } from './buyers/sign-token.js';
import type { StagedSale, Stage } from './stage.js';

const patienceMs = 45_000;

/** Staff accounts by role. */
export const staff = {
  merchant: 'shop-merchant',
  approver: 'shop-approver',
  auditor: 'shop-auditor',
  operator: 'shop-operator',
} as const;

/** The terms of a sale; its items are in the plan. */
export type Offer = Pick<Scenario, 'title'> & {
  sale: Omit<Scenario['sale'], 'afterDecline'> & Partial<Pick<View.SaleView, 'latePayment' | 'afterDecline'>>;
};

/** The terms of a sale that opens at once and stays open, without limits and without a puzzle. */
export const openTerms = {
  currency: 'GBP',
  opensInSeconds: 1,
  closesAfterSeconds: 86_400,
  perAccount: null,
  perIp: null,
  attemptsPerMinute: null,
  challenge: 'none',
} as const;

/** Tokens of the staff, from the development log-in if it is enabled, otherwise signed here. */
export async function staffTokens(stage: Stage): Promise<Record<keyof typeof staff, string>> {
  const entries = await Promise.all(
    Object.entries(staff).map(async ([role, accountId]) => {
      const answer = await ask(stage, { method: 'POST', path: '/v1/dev/login', body: { accountId, roles: [role] } });
      const token =
        answer.status === 200 ? String(answer.body.token) : signToken(stage.run.jwtSecret, accountId, [role]);
      return [role, token];
    }),
  );
  return Object.fromEntries(entries) as Record<keyof typeof staff, string>;
}

/**
 * Creates the sale as a merchant, approves it as another account, and waits until it is armed.
 * Throws a one-sentence error if the platform refuses a step.
 */
export async function makeSale(
  stage: Stage,
  scenario: Offer,
  tokens: Record<keyof typeof staff, string>,
): Promise<StagedSale> {
  const nowMs = await platformTime(stage);
  const opensAtMs = nowMs + scenario.sale.opensInSeconds * 1000;
  const created = await demand(stage, 201, {
    method: 'POST',
    path: '/v1/admin/sales',
    token: tokens.merchant,
    body: saleInput(stage, scenario, opensAtMs),
  });
  const sale = created.body as unknown as View.SaleView;
  const path = `/v1/admin/sales/${sale.id}`;
  await move(stage, `${path}/submit`, tokens.merchant);
  await move(stage, `${path}/approve`, tokens.approver);
  await armed(stage, path, tokens.merchant);
  const bySku = new Map(sale.items.map((item) => [item.skuId, item]));
  const items = stage.plan.items.map((item) => bySku.get(skuOf(item.sku, opensAtMs)) ?? missingItem(item.sku));
  return {
    id: sale.id,
    merchant: tokens.merchant,
    paymentWindowMs: Math.max(scenario.sale.paymentWindowSeconds, scenario.sale.collect?.withinSeconds ?? 0) * 1000,
    isPickup: scenario.sale.collect !== undefined,
    opensAtMs,
    items,
  };
}

/** Waits until the platform's clock reaches the opening. */
export async function waitForOpening(stage: Stage, sale: StagedSale): Promise<void> {
  for (;;) {
    const leftMs = sale.opensAtMs - (await platformTime(stage));
    if (leftMs <= 0 || stage.pauses.stopped) return;
    await stage.pauses.sleep(Math.min(leftMs, 1_000));
  }
}

/** Repeats a call until it is answered. Throws after a time limit. */
export async function ask(stage: Stage, call: Call): Promise<Answered> {
  const answer = await persist(() => stage.calm.call(call), { pauses: stage.pauses, untilMs: Date.now() + patienceMs });
  if (!answer)
    throw new Error(
      stage.pauses.stopped ? 'stopped' : `${call.method} ${call.path} had no answer for ${patienceMs / 1000} s`,
    );
  return answer;
}

/** The answer, if it has this status. Otherwise throws a one-sentence error. */
export async function demand(stage: Stage, status: number, call: Call): Promise<Answered> {
  const answer = await ask(stage, call);
  if (answer.status === status) return answer;
  throw refusedStep(call, answer);
}

/**
 * Moves the sale to its next state. After a lost answer, the repeated call is refused because the step is already done; this
 * counts as success.
 */
async function move(stage: Stage, path: string, token: string): Promise<void> {
  const call = { method: 'POST', path, token } as const;
  const answer = await ask(stage, call);
  if (answer.status === 200) return;
  const done = path.endsWith('/submit') ? ['SUBMITTED'] : ['APPROVED', 'ARMED', 'OPEN'];
  if (answer.status !== 409 || !done.includes(String(answer.body.state))) throw refusedStep(call, answer);
}

async function armed(stage: Stage, path: string, token: string): Promise<void> {
  const untilMs = Date.now() + patienceMs;
  for (let last = 'APPROVED'; ;) {
    const { body } = await demand(stage, 200, { method: 'GET', path, token });
    if (body.state === 'ARMED' || body.state === 'OPEN') return;
    last = typeof body.armError === 'string' ? body.armError : String(body.state);
    if (Date.now() > untilMs || stage.pauses.stopped)
      throw new Error(`the sale was not armed within ${patienceMs / 1000} s: ${last}`);
    await stage.pauses.sleep(250);
  }
}

async function platformTime(stage: Stage): Promise<number> {
  const { body } = await demand(stage, 200, { method: 'GET', path: '/v1/time' });
  return Date.parse(String(body.now));
}

function saleInput(stage: Stage, scenario: Offer, opensAtMs: number): unknown {
  const { sale } = scenario;
  const limits = { perAccount: sale.perAccount, perIp: sale.perIp, attemptsPerMinute: sale.attemptsPerMinute };
  return {
    title: scenario.title,
    merchantId: staff.merchant,
    mode: 'race',
    opensAt: new Date(opensAtMs).toISOString(),
    closesAt: new Date(opensAtMs + sale.closesAfterSeconds * 1000).toISOString(),
    paymentWindowSeconds: sale.paymentWindowSeconds,
    limits: Object.fromEntries(Object.entries(limits).filter(([, limit]) => limit !== null)),
    challenge: sale.challenge,
    ...(sale.collect && {
      payment: 'at-pickup',
      collectBy: new Date(opensAtMs + sale.collect.withinSeconds * 1000).toISOString(),
    }),
    latePayment: sale.latePayment,
    afterDecline: sale.afterDecline,
    // Items that no virtual buyer wants come first, because they are meant for people in the browser.
    items: stage.plan.items
      .toSorted((a, b) => Number(a.weight > 0) - Number(b.weight > 0))
      .map((item) => ({
        skuId: skuOf(item.sku, opensAtMs),
        title: shopTitle(item.title),
        imageUrl: pictureOf(item.title),
        kind: 'goods',
        price: { amount: item.price, currency: sale.currency },
        quota: item.quota,
        perAccount: item.perAccount,
      })),
  };
}

/** Each run sells new SKUs, because warehouse stock outlives a sale: a second run would find it empty. */
const skuOf = (sku: string, opensAtMs: number): string => `${sku}.${opensAtMs.toString(36)}`;

function refusedStep(call: Call, answer: Answered): Error {
  const detail = typeof answer.body.detail === 'string' ? answer.body.detail : '';
  const faults = Array.isArray(answer.body.errors) ? ` ${JSON.stringify(answer.body.errors.slice(0, 3))}` : '';
  return new Error(`${call.method} ${call.path} was answered ${answer.status} ${codeOf(answer)}: ${detail}${faults}`);
}

function missingItem(sku: string): never {
  throw new Error(`the sale was made without product ${sku}`);
}
