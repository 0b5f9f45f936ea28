import { moneyText, type Money, type Schema } from '@floodgate/contracts';
import { command, type Command } from '../command/command.js';
import { readFile } from '../command/read-file.js';
import { usageFailure } from '../failure.js';
import { forGatewayToCheck } from '../gateway/checked-input.js';
import { warningLines } from '../output/warnings.js';

type Applied = Schema<'AppliedSale'>;

export const applyCommand: Command = command({
  name: 'sale apply',
  about: 'create or update the sales in a JSON file by your own references, and publish them',
  details: [
    'The file is the body of `applySales`. If one sale is refused, nothing changes, and neither does applying the same file again.',
  ],
  operation: 'applySales',
  roleNote: 'Merchants need self-publishing permission.',
  parameters: [{ name: 'file', about: 'the sales, as JSON' }],
  options: [
    { flags: '--dry-run', about: 'show the differences without changing anything' },
    { flags: '--force-drop', about: 'drop products even if they have voucher codes or waiting buyers' },
    { flags: '--honour-prices', about: 'let buyers in the queue keep their old price after a rise' },
  ],
  async run({ gateway, args: [file], options: { dryRun, forceDrop, honourPrices } }) {
    const query = { dryRun, forceDrop, priceRise: honourPrices && ('honour' as const) };
    const value = await gateway.call('applySales', { query, body: forGatewayToCheck(jsonIn(file)) });
    return { value, lines: [...value.sales.flatMap(saleLines), ...(dryRun ? ['dry run: nothing was changed'] : [])] };
  },
});

function jsonIn(file: string): object {
  // Some Windows editors start a file with a byte order mark.
  const text = readFile(file).replace(/^\uFEFF/, '');
  try {
    return JSON.parse(text) as object;
  } catch (error) {
    throw usageFailure(`${file} is not valid JSON: ${(error as Error).message}`);
  }
}

function saleLines(sale: Applied): string[] {
  const { reference, outcome, saleId, activityId, opensAt, itemCount, units, more } = sale;
  const ids = [saleId && `sale ${saleId}`, activityId && `activity ${activityId}`].filter(Boolean);
  const facts = [...ids, `opens ${opensAt}`, `items: ${itemCount}`, `units: ${units}`];
  const details = [
    ...sale.changes.map(changeLine),
    ...(more > 0 ? [`and ${more} more`] : []),
    ...sale.quotas.map(
      ({ skuId, requested, quota, limitedBy }) => `${skuId} has ${quota} units, not ${requested}: ${limits[limitedBy]}`,
    ),
    ...warningLines(sale.warnings.map(({ detail }) => detail)),
  ];
  return [`${reference}: ${outcome} (${facts.join(', ')})`, ...details.map((line) => `  ${line}`)];
}

const limits = { stock: 'no more stock is left', arming: 'quotas are fixed once a sale is armed' };

function changeLine({ field, skuId, from, to, isLarge }: Applied['changes'][number]): string {
  if (field === 'skuId') return `${to ? '+' : '-'} ${skuId}`;
  const shown = (value: unknown): string =>
    value && ['price', 'listPrice'].includes(field) ? moneyText(value as Money) : JSON.stringify(value ?? null);
  return `~ ${skuId ? `${skuId} ` : ''}${field}: ${shown(from)} -> ${shown(to)}${isLarge ? ' (by more than half)' : ''}`;
}
