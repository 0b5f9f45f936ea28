import { isOver, type Session } from './records.js';
import { compareOffers } from './offers.js';
import { compareProof } from './proofs.js';
import type { Scene } from './purchase.js';
import { ageSession } from './time-travel.js';
import { awaited, demand } from './waiting.js';

/** The archive runs every ten seconds, takes few sales at a time, and waits until all services have noticed. */
const slowArchive = 3;

/** The first session leaves Redis, and is purged. Until then its orders stay as they are, and those of the other session for ever. */
export async function purgeFirstSession(scene: Scene): Promise<void> {
  const { caller, cast, records } = scene;
  const session = records.sessions[0]!;
  const at = [session.id];
  if (!isOver(session)) await caller.must(cast.operator, 'closeSale', { at });
  session.isClosed = true;
  await awaitArchive(scene, session);
  await compareOffers(scene);
  await compareProof(scene);

  const { certificate } = await caller.read(cast.auditor, 'exportSale', { at });
  // A partner may not have settled its vouchers yet.
  const request = { at, body: certificate, ...(scene.features.partner && { query: { unfinished: 'abandon' } }) };
  await caller.until(async () => {
    const { body, isAccepted } = await caller.send(cast.operator, 'purgeSale', request);
    demand(isAccepted, 'a sale that owes nothing can be purged', JSON.stringify(body));
    awaited(body.state === 'purged', 'a purge ends', body.state);
  }, slowArchive);

  for (const { id, name } of records.orders.filter((order) => order.session === session))
    await caller.until(async () => {
      const { status } = await caller.send(cast.merchant, 'getStaffOrder', { at: [id] });
      awaited(status === 404, 'a purge deletes all orders of its sale', name);
    });
  const orders = records.orders.filter((order) => order.session !== session);
  const rest = { ...scene, records: { ...records, sessions: records.sessions.slice(1), orders } };
  await compareOffers(rest);
  await compareProof(rest);
}

function awaitArchive(scene: Scene, session: Session): Promise<void> {
  return scene.caller.until(async () => {
    await ageSession(scene, session);
    // A request without a certificate deletes nothing.
    const { body } = await scene.caller.send(scene.cast.operator, 'purgeSale', { at: [session.id] });
    awaited(body.state !== 'in-redis', 'a sale leaves Redis a day after its end', session.name);
    demand(body.state === 'other-export', 'a sale is purged only with its export', JSON.stringify(body));
  }, slowArchive);
}
