import { z } from 'zod';
import type { Outcome } from '../errors.js';
import type { RequestQueueName } from '../topology.js';
import type { Page } from '../views/views.js';
import { page } from './fields.js';

/** A row of the table of requests names the queue, the fields of the request, and the response: `toOrder({ rid }).outcome<OrderView>()`. */
function requestTo(to: RequestQueueName) {
  return <Fields extends z.ZodRawShape>(fields: Fields) => {
    const row = <ResponseOf extends z.ZodType>(response: ResponseOf) => ({ to, request: z.object(fields), response });
    return {
      /** The response is a value or a refusal. */
      outcome: <T>() => row(typed<Outcome<T>>()),
      /** The request also has a `limit` and a `cursor`. The response is a page of these items, or a refusal. */
      page: <Item, More = unknown>() => ({
        to,
        request: z.object({ ...fields, ...page }),
        response: typed<Outcome<Page<Item> & More>>(),
      }),
      /** The response is always a value. */
      response: <T>() => row(typed<T>()),
      /** The same, and the answering service checks it against these fields before it sends it. */
      checkedResponse: <ResponseOf extends z.ZodRawShape>(response: ResponseOf) => row(z.object(response)),
    };
  };
}

/** Only the answering service checks this type, by its return type. */
export const typed = <T>() => z.custom<T>((value) => value !== undefined);

export const toPromotion = requestTo('promotion.requests');
export const toOrder = requestTo('order.requests');
export const toSeckill = requestTo('seckill.requests');
/** Seckill's own queue for reservations. */
export const toReserver = requestTo('seckill.reserve');
export const toFulfilment = requestTo('fulfilment.requests');
export const toNotification = requestTo('notification.requests');
