import { Readable } from 'node:stream';
import { createInflateRaw } from 'node:zlib';
import type { Actor, ResponseOf as OperationResponse, ExportFormat } from '@floodgate/contracts';
import { Controller, Logger } from '@nestjs/common';
import { Operation, writtenByHandler, type OperationResult, type Call } from '../openapi/operation.decorator.js';
import { Services } from '../services.js';

type Part = Extract<OperationResponse<'read-order-export'>, { ok: true }>['value'];

const types: Readonly<Record<ExportFormat, string>> = {
  csv: 'text/csv; charset=utf-8',
  xlsx: 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet',
};

/** Sends files with orders. It reads the next part when the client has taken the previous one, so a slow client costs no memory. */
@Controller()
export class OrderFileController {
  private readonly logger = new Logger('OrderFileController');

  constructor(private readonly services: Services) {}

  @Operation('downloadOrderExport')
  async download({
    actor,
    path,
    reply,
  }: Call<'downloadOrderExport'>): Promise<OperationResult | typeof writtenByHandler> {
    const first = await this.services.request('read-order-export', { actor, id: path.id, from: 0 });
    if (!first.ok) return first;
    const { format, createdAt } = first.value;
    const parts = Readable.from(this.parts(actor, path.id, first.value), { objectMode: false });
    const file = format === 'csv' ? parts.pipe(createInflateRaw()) : parts;
    // The client notices the missing end, because the connection breaks.
    parts.on('error', (error) => {
      this.logger.warn(`a file with orders could not be sent completely: ${error.message}`);
      file.destroy(error);
    });
    file.on('close', () => parts.destroy());
    reply
      .code(200)
      .headers({
        'content-type': types[format],
        'content-disposition': `attachment; filename="orders-${createdAt.slice(0, 16).replace(':', '')}.${format}"`,
      })
      .send(file);
    return writtenByHandler;
  }

  private async *parts(actor: Actor, id: string, first: Part): AsyncGenerator<Buffer> {
    for (let part = first; ;) {
      yield Buffer.from(part.base64, 'base64');
      if (part.next === null) return;
      const next = await this.services.request('read-order-export', { actor, id, from: part.next });
      if (!next.ok) throw new Error(next.detail);
      part = next.value;
    }
  }
}
