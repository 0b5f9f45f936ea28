import { z } from 'zod';
import { idSchema } from '../message-parts/message-fields.js';
import { actor } from './fields.js';
import { toFulfilment } from './row.js';

export const exportFormats = ['csv', 'xlsx'] as const;
export type ExportFormat = (typeof exportFormats)[number];

/** Files with paid orders. An export belongs to the merchant for whom it was made, or to the staff who see all sales. */
export const orderExportRequests = {
  /** A part of a complete file, from a position that the previous answer gave. CSV is compressed with deflate, without a header. */
  'read-order-export': toFulfilment({ actor, id: idSchema, from: z.int().min(0) }).outcome<{
    format: ExportFormat;
    createdAt: string;
    base64: string;
    next: number | null;
  }>(),
};
