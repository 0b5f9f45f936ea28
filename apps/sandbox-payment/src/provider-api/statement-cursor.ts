import { z } from 'zod';

/** The position of a page: the last payment of the previous page. */
interface Cursor {
  orderId: string;
  paymentId: string;
}

export const statementCursor = z
  .string()
  .max(256)
  .regex(/^[A-Za-z0-9_-]+$/);

export const encodeCursor = ({ orderId, paymentId }: Cursor): string =>
  Buffer.from(`${orderId} ${paymentId}`).toString('base64url');

/** The position of the first page if there is no cursor. A forged cursor only selects another position. */
export function decodeCursor(cursor: string | undefined): Cursor {
  const [orderId = '', paymentId = ''] = Buffer.from(cursor ?? '', 'base64url')
    .toString()
    .split(' ');
  return { orderId, paymentId };
}
