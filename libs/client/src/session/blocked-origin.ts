import type { Client } from '../client.js';
import type { Refusal } from '../http/refusal.js';

/** The refusal for a page whose origin the gateway does not allow. Null: the gateway gave no response for another reason. */
export async function blockedOrigin(client: Client, refusal: Refusal & { code: 'NO_ANSWER' }): Promise<Refusal | null> {
  if (!(await isBlocked(client))) return null;
  const { origin } = location;
  const detail = `The gateway ${client.url} can be reached, but this page cannot read its answers. Add ${origin} to the gateway's CORS_ORIGINS.`;
  console.error(`Floodgate: ${detail}`);
  return { ...refusal, detail, blockedOrigin: origin };
}

/** To a script, a blocked origin looks like a failed network. But the gateway gives the element's script to every origin. */
async function isBlocked(client: Client): Promise<boolean> {
  const script = await client.request('/floodgate-sale.js', { method: 'HEAD', anonymous: true });
  if (script.ok || script.status !== 200) return false;
  // A refusal that the page can read, such as a busy proxy's, says nothing about its origin.
  const time = await client.request('/v1/time', { anonymous: true });
  return !time.ok && time.status === 0;
}
