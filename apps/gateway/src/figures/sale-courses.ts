import { Injectable } from '@nestjs/common';
import type { MessageBody, SaleSecond } from '@floodgate/contracts';
import { SaleCache, type CachedSale } from '../sale-cache/sale-cache.js';

/** Samples are taken twice a second, so that the rates of the last second are recent. */
export const sampleMs = 500;
const samplesInSecond = 2;
const secondsKept = 300;

/** What has happened since this gateway started. */
type Sample = SaleSecond & { atMs: number };

interface Course {
  now: SaleSecond;
  last: Sample;
  /** Empty if nothing has happened for five minutes. */
  samples: Sample[];
  /** The reservations that the sale cache showed last, and the loads into Redis that they belong to. */
  shown: { reserved: number; epochs: number };
  changedMs: number;
}

const nothing = (): SaleSecond => ({ reservations: 0, orders: 0, payments: 0, releases: 0 });
const figures = Object.keys(nothing()) as (keyof SaleSecond)[];

/**
 * The last five minutes of each sale. Every gateway hears of all orders, and has the reservations in its sale cache, so
 * this costs no message. A page that is opened late can still show the opening.
 */
@Injectable()
export class SaleCourses {
  private readonly courses = new Map<string, Course>();

  constructor(private readonly saleCache: SaleCache) {}

  /** Counts the changes of orders. An order that was fulfilled has been counted as paid. */
  hear({ saleId, orders }: Pick<MessageBody<'order.created'>, 'saleId' | 'orders'>): void {
    const { now } = this.courseOf(saleId);
    for (const { state } of orders) {
      if (state === 'ORDERED') now.orders++;
      else if (state === 'PAID') now.payments++;
      else if (state === 'RELEASED') now.releases++;
    }
  }

  /** @param nowMs monotonic milliseconds */
  sample(nowMs: number): void {
    for (const [saleId, sale] of this.saleCache.all()) this.countReservations(this.courseOf(saleId), sale);
    for (const [saleId, course] of this.courses) {
      const { last, now } = course;
      course.last = { ...now, atMs: nowMs };
      if (figures.some((name) => last[name] !== now[name])) {
        course.changedMs = nowMs;
        if (course.samples.length === 0) course.samples.push(last);
      }
      if (nowMs - course.changedMs > secondsKept * 1_000) {
        course.samples = [];
        if (!this.saleCache.sale(saleId)) this.courses.delete(saleId);
        continue;
      }
      course.samples.push(course.last);
      if (course.samples.length > (secondsKept + 1) * samplesInSecond) course.samples.shift();
    }
  }

  /** The seconds that were sampled, the latest last. */
  of(saleId: string): SaleSecond[] {
    const samples = this.courses.get(saleId)?.samples ?? [];
    const seconds: SaleSecond[] = [];
    for (let at = samples.length - 1; at >= samplesInSecond; at -= samplesInSecond)
      seconds.unshift(between(samples[at - samplesInSecond]!, samples[at]!));
    return seconds;
  }

  lastSecond(saleId: string): SaleSecond {
    const samples = this.courses.get(saleId)?.samples ?? [];
    const from = samples.at(-1 - samplesInSecond) ?? samples[0];
    const to = samples.at(-1);
    return from && to && from !== to ? between(from, to) : nothing();
  }

  private countReservations({ now, shown }: Course, { lanes }: CachedSale): void {
    let reserved = 0;
    let epochs = 0;
    for (const lane of lanes.values()) {
      reserved += lane.reserved;
      epochs += lane.epoch;
    }
    // After a load into Redis, numbers are skipped.
    if (epochs === shown.epochs) now.reservations += Math.max(0, reserved - shown.reserved);
    Object.assign(shown, { reserved, epochs });
  }

  private courseOf(saleId: string): Course {
    let course = this.courses.get(saleId);
    if (!course) {
      const last = { ...nothing(), atMs: performance.now() };
      course = { now: nothing(), last, samples: [], shown: { reserved: 0, epochs: 0 }, changedMs: -Infinity };
      this.courses.set(saleId, course);
    }
    return course;
  }
}

/** A busy process takes its samples late. Then more than a second is between them. */
function between(from: Sample, to: Sample): SaleSecond {
  const seconds = (to.atMs - from.atMs) / 1_000;
  const second = nothing();
  for (const name of figures) second[name] = Math.round((to[name] - from[name]) / Math.max(seconds, 1));
  return second;
}
