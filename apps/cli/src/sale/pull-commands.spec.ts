import { describe, expect, it } from '@jest/globals';
import type { Call } from '../command/command.js';
import { pullCommands } from './pull-commands.js';

const items = [
  { id: 'S-1', skuId: 'kettle-1', product: 'Kettle' },
  { id: 'S-2', skuId: 'kettle-2', product: 'Kettle' },
];
const impact = { unpaidOrders: 2, soldUnits: 5, waitingEntries: 7 };

/** Runs a command against a gateway that gives this answer. */
async function run(verb: string, product: string, answer: object, dryRun?: true) {
  const sent: unknown[] = [];
  const call = async (operation: string, request: unknown) => {
    if (operation === 'getAdminSale') return { items };
    sent.push(request);
    return answer;
  };
  const input = { gateway: { call }, args: ['S', product], options: { reason: 'Recall', dryRun } };
  const { lines } = await pullCommands.find(({ name }) => name === `sale ${verb}`)!.run(input as unknown as Call);
  return { sent, lines };
}

describe('sale pull', () => {
  it('pulls all variants of a product, and names the other sales that offer it', async () => {
    const otherSales = [
      { id: 'A', title: 'Noon', opensAt: '12:00', isArmed: true },
      { id: 'B', title: 'Night', opensAt: '20:00', isArmed: false },
    ];
    const { sent, lines } = await run('pull', 'Kettle', { ...impact, otherSales });
    expect(sent).toMatchObject([{ query: { dryRun: false }, body: { itemIds: ['S-1', 'S-2'], reason: 'Recall' } }]);
    expect(lines.slice(-2)).toEqual([
      'still offered in A (Noon, opens 12:00): pull it there too',
      'still offered in B (Night, opens 20:00): drop it there too',
    ]);
  });

  it('previews one SKU, and says if the other sales are unknown', async () => {
    const { sent, lines } = await run('pull', 'kettle-2', impact, true);
    expect(sent).toMatchObject([{ query: { dryRun: true }, body: { itemIds: ['S-2'] } }]);
    expect([lines[0], lines.at(-1)]).toEqual(['kettle-2 would be off sale', expect.stringMatching(/^could not check/)]);
  });

  it('refuses a name that the sale lacks', () =>
    expect(run('pull', 'Toaster', impact)).rejects.toThrow('no SKU or product named Toaster'));
});

it('sale restore says whether the product was pulled', async () => {
  expect((await run('restore', 'Kettle', { restoredItemIds: ['S-1'] })).lines).toEqual(['Kettle is restored']);
  expect((await run('restore', 'Kettle', { restoredItemIds: [] })).lines).toEqual(['Kettle was not pulled']);
});
