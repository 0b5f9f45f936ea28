import type { RequestName } from '@floodgate/contracts';
import { expect, it } from '@jest/globals';
import { PersonController } from './person.controller.js';

it("an erasure also removes the mail of a raffle's result that is published while it runs", async () => {
  const accountId = 'ann@shop.example';
  const outbox: string[] = [];
  const mails = new Set([accountId]);
  const nothingLeft = { kept: [], underPseudonym: [] };
  const persons = {
    find: async () => ({ accountId, orders: [], subjects: [], values: {} }),
    hindranceOf: async () => null,
    awaitOutbox: async () => outbox.splice(0).forEach((loser) => mails.add(loser)),
    // The raffle's job gets the raffle's lock just before the erasure does.
    erase: async () => {
      outbox.push(accountId);
      return nothingLeft;
    },
  };
  const client = {
    request: async (name: RequestName) => {
      if (name === 'erase-buyer-contact') mails.delete(accountId);
      return nothingLeft;
    },
  };
  const unused = null as never;
  const controller = new PersonController(persons as never, client as never, unused, unused, unused);

  expect(await controller.erase({ accountId })).toEqual({ ok: true, value: nothingLeft });
  expect([...outbox, ...mails]).toEqual([]);
});
