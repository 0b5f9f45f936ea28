import { Injectable } from '@nestjs/common';
import type { MessageBody } from '@floodgate/contracts';

/** Tracks how many of a sale's reservations have become orders. */
@Injectable()
export class OrderProgress {
  private readonly highestNumbers = new Map<string, number>();

  hear({ saleId, orders }: MessageBody<'order.created'>): void {
    let highest = this.highestNumbers.get(saleId) ?? 0;
    for (const { number } of orders) if (number > highest) highest = number;
    this.highestNumbers.set(saleId, highest);
  }

  /** The number of reservations that become orders before this one. Null before the first event of the sale. */
  ahead(saleId: string, number: number): number | null {
    const highest = this.highestNumbers.get(saleId);
    return highest === undefined ? null : Math.max(0, number - highest - 1);
  }
}
