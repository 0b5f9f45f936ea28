import { execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { promisify } from 'node:util';

import type { View } from '@floodgate/contracts';
import type { BodyOf } from '@floodgate/contracts/api';
import { mapAtOnce } from '@floodgate/platform/load';
import { Caller, signedIn } from '@floodgate/scenario/caller.js';
import { armSale } from '@floodgate/scenario/make-sale.js';
import type { Stage } from '@floodgate/scenario/stage.js';
import { endedChildrenUs } from '../process-cpu.js';
import type { Chromium } from './chromium.js';
import type { Site } from './site.js';

export type Role = 'anyone' | 'buyer' | 'merchant' | 'approver' | 'operator' | 'auditor' | 'support';
export type Terms = BodyOf<'createSale'>;
export type Sale = View.SaleView;

export const hourMs = 3_600_000;
const patienceMs = 300_000;
const callsAtOnce = 128;

export const fromNow = (ms: number): string => new Date(Date.now() + ms).toISOString();
export const unique = (prefix: string): string => `${prefix}-${randomBytes(4).toString('hex')}`;
export const numbers = (count: number): number[] => Array.from({ length: count }, (_, nth) => nth);
/** Does something that many times, as a crowd would. */
export const crowd = <T>(count: number, act: (nth: number) => Promise<T>): Promise<T[]> =>
  mapAtOnce(numbers(count), callsAtOnce, act);

/** Products in ten sizes each. */
export const goods = (count: number, quota: number, sku: string = unique('sku')): Terms['items'] =>
  numbers(count).map((nth) => ({
    skuId: `${sku}-${nth}`,
    title: `Jacket ${Math.floor(nth / 10)}, size ${nth % 10}`,
    product: `Jacket ${Math.floor(nth / 10)}`,
    options: [{ name: 'Size', value: String(nth % 10) }],
    kind: 'goods',
    price: { amount: 4_900, currency: 'EUR' },
    quota,
  }));

/** A new merchant on a site, with the people and tools that its features need. */
export class Shop {
  readonly merchantId = unique('shop');

  /** @param cleanUps what the runner does after the measurement, or after the suite if its `build` added them */
  constructor(
    readonly site: Site,
    readonly size: number,
    readonly stage: Stage,
    readonly chromium: Chromium,
    readonly cleanUps: (() => Promise<unknown>)[] = [],
  ) {}

  /** Another merchant on the same site. */
  neighbour(): Shop {
    return new Shop(this.site, this.size, this.stage, this.chromium, this.cleanUps);
  }

  /** The role `buyer` is the one in the middle of the suite's crowd. */
  as(role: Role): Caller {
    if (role === 'anyone') return new Caller(this.stage);
    if (role === 'buyer') return this.buyer(this.size / 2);
    return signedIn(this.stage, role === 'merchant' ? this.merchantId : `bench-${role}`, role, patienceMs);
  }

  accountOf(nth: number): string {
    return `${this.merchantId}-buyer-${nth}`;
  }

  buyer(nth: number): Caller {
    return new Caller(this.stage, this.stage.as(this.accountOf(nth)), patienceMs);
  }

  /** The terms of a queue that is open now, with these changes. */
  terms(changes: Partial<Terms> & Pick<Terms, 'items'>): Terms {
    return {
      title: 'Winter clearance',
      merchantId: this.merchantId,
      mode: 'race',
      opensAt: fromNow(-hourMs),
      closesAt: fromNow(4 * hourMs),
      paymentWindowSeconds: 7_200,
      recipient: 'none',
      challenge: 'none',
      limits: {},
      ...changes,
    };
  }

  draft(changes: Parameters<Shop['terms']>[0]): Promise<Sale> {
    return this.as('merchant').call('createSale', { body: this.terms(changes) });
  }

  async publish(changes: Parameters<Shop['terms']>[0]): Promise<Sale> {
    const sale = await this.draft(changes);
    await this.approve(sale);
    return sale;
  }

  /** Waits until the sale is armed, unless it opens much later. */
  async approve({ id, opensAt, firstCome }: Sale): Promise<void> {
    const staff = { merchant: this.as('merchant'), approver: this.as('approver') };
    // Cancelling a first-come sale would refund its orders, and closing a queue would leave its waitlist running.
    this.cleanUps.push(() => this.as('operator').request(firstCome ? 'closeSale' : 'withdrawSale', { path: { id } }));
    if (Date.parse(opensAt) <= Date.now()) return armSale(staff, id);
    await staff.merchant.move('submitSale', id, 'SUBMITTED');
    await staff.approver.move('approveSale', id, 'APPROVED');
  }

  /** @throws if it isn't reached in time */
  async until(what: string, isReached: () => boolean | Promise<boolean>, everyMs: number = 100): Promise<void> {
    if (!(await this.stage.pauses.poll(isReached, Boolean, { everyMs, withinMs: patienceMs })))
      throw new Error(`gave up waiting for ${what}`);
  }

  /**
   * Unlike a {@link Caller}, it accepts compression and files, waits for a slow answer, and never tries again.
   * @param body JSON, or the text of a CSV file
   */
  async fetch(role: Role, { method, url }: { method: string; url: string }, body?: object | string): Promise<Buffer> {
    const { token } = this.as(role).sender;
    const isCsv = typeof body === 'string';
    const response = await fetch(new URL(url, this.stage.run.gatewayUrl), {
      method,
      headers: {
        ...(token && { authorization: `Bearer ${token}` }),
        ...(body && { 'content-type': isCsv ? 'text/csv' : 'application/json' }),
      },
      body: isCsv ? body : JSON.stringify(body),
    });
    const content = Buffer.from(await response.arrayBuffer());
    if (!response.ok) throw new Error(`${url} was answered ${response.status}: ${content.toString('utf8', 0, 300)}`);
    return content;
  }

  /** Runs the `floodgate` command of the site's version. */
  async runCommand(role: Role, args: readonly string[]): Promise<{ clientUs: number }> {
    const env = {
      FLOODGATE_URL: this.stage.run.gatewayUrl,
      FLOODGATE_TOKEN: this.as(role).sender.token,
      FLOODGATE_DATA: this.site.platform.stateDir,
    };
    const program = path.join(this.site.checkout, 'tools', 'floodgate.mjs');
    const before = endedChildrenUs();
    await promisify(execFile)(process.execPath, [program, ...args], { env, maxBuffer: Infinity, timeout: patienceMs });
    return { clientUs: endedChildrenUs() - before };
  }

  /** A new path, which is removed with the site's data. */
  file(name: string, content?: string): string {
    const file = path.join(this.site.platform.stateDir, `${unique('file')}-${name}`);
    if (content !== undefined) writeFileSync(file, content);
    return file;
  }
}
