import { createServerClient, type Answer, type Input, type OperationName } from '@floodgate/client/server';
import { HttpException } from '@nestjs/common';
import type { Customer } from '@vendure/core';

/** A customer's account in Floodgate is `accountPrefix` and their ID, so never change the prefix once you have customers. */
export const options = { gatewayUrl: '', apiKey: '', loginSecret: '', webhookSecret: '', accountPrefix: 'vendure-' };

export type Options = Omit<typeof options, 'accountPrefix'> & { accountPrefix?: string };

export const accountOf = (customer: Customer): string => `${options.accountPrefix}${customer.id}`;

/** Throws unless the order is this customer's and can still be paid. */
export const startCheckout = (id: string, customer: Customer, holdSeconds: number) =>
  floodgate('startShopCheckout', { path: { id }, body: { accountId: accountOf(customer), holdSeconds } });

/** Throws a refusal with its status, which Vendure passes on to the customer's browser. */
export async function floodgate<Name extends OperationName>(name: Name, input: Input<Name>): Promise<Answer<Name>> {
  const client = createServerClient({ url: options.gatewayUrl, key: options.apiKey, patienceMs: 5_000 });
  const result = await client.call(name, input);
  if (!result.ok) throw new HttpException(result.detail, result.status || 502);
  return result.value;
}
