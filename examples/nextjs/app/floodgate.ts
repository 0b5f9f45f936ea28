import { createClient } from '@floodgate/client';
import { createScriptedGateway } from '@floodgate/client/testing';

export const scripted = process.env.FLOODGATE_URL
  ? null
  : createScriptedGateway({ isLoggedIn: false, sale: { recipient: 'address' } });

export const saleId = scripted?.saleId ?? process.env.FLOODGATE_SALE!;

export const client =
  scripted?.client ?? createClient({ url: process.env.FLOODGATE_URL, token: () => sessionStorage.getItem('token') });

/** Replace this with your shop's login: only development gateways hand out tokens like this. */
export async function logIn(): Promise<void> {
  if (scripted) return scripted.logIn();
  const body = { accountId: crypto.randomUUID(), roles: ['buyer'] };
  const login = await client.request<{ token: string }>('/v1/dev/login', { method: 'POST', body, anonymous: true });
  if (login.ok) sessionStorage.setItem('token', login.value.token);
  else alert(`The development login failed: ${login.detail}`);
}
