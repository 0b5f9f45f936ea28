import { addUnits } from '../records.js';
import { randomUUID } from 'node:crypto';
import { outcomeOf } from '../purchase.js';
import { demand } from '../waiting.js';
import { newCodes, uploadCodes } from '../world.js';
import { act, openSessions, orders, pick } from './act.js';
import { codesOf } from './delivery-acts.js';

/** What merchants do themselves while their sale runs. */
export const counterActs = [
  act({
    does: 'the merchant adds a unit to %',
    weight: 1,
    sends: ['changeStock', 'importCodes'],
    on: openSessions,
    async play(scene, session, die) {
      const product = pick(scene.records.products, die);
      const at = [session.id, session.itemIds.get(product)!];
      if (product.kind === 'voucher' && scene.features.codes === 'exact')
        await uploadCodes(scene.caller, scene, at, newCodes(product, 1));
      const body = { delta: 1, reason: 'Walk' };
      const response = await scene.caller.send(scene.cast.merchant, 'changeStock', { at, body });
      if (response.isAccepted) addUnits(session, product, 1);
      return `${product.name}, ${outcomeOf(response)}`;
    },
  }),
  act({
    does: 'the merchant pauses %, and resumes it',
    weight: 0.5,
    sends: ['pauseSale', 'resumeSale'],
    on: openSessions,
    async play({ caller, cast }, { id }) {
      await caller.send(cast.merchant, 'pauseSale', { at: [id] });
      return outcomeOf(await caller.send(cast.merchant, 'resumeSale', { at: [id] }));
    },
    // The merchant could not end an operator's pause.
    isAlone: true,
  }),
  act({
    does: 'the counter looks up a code of %, and redeems it with a reference',
    weight: 2,
    sends: ['lookUpCode', 'redeemAtTill'],
    on: orders((order) => codesOf(order).length > 0),
    async play({ caller, cast }, order, die) {
      const [, code] = pick(codesOf(order), die);
      const seen = await caller.send(cast.merchant, 'lookUpCode', { body: { code: code.text } });
      const isValid = seen.isAccepted && seen.body.state === 'valid';
      const rule = 'the counter calls a code valid only if it is unused and its buyer still has it';
      demand(!isValid || (code.state === 'issued' && order.end === null), rule, `${code.text} of ${order.name}`);
      if (!isValid) return 'not valid';
      const body = { codes: [code.text], reference: randomUUID() };
      const response = await caller.send(cast.merchant, 'redeemAtTill', { body });
      if (response.isAccepted) code.state = 'redeemed';
      return outcomeOf(response);
    },
    isAlone: true,
  }),
];
