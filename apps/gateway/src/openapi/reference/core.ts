import type { OperationName } from '@floodgate/contracts/api';

type Steps = Readonly<Record<string, readonly OperationName[]>>;

/** The first sections of the reference: what most integrations need, step by step in the order of use. */
const stepsBySection: Readonly<Record<string, Steps>> = {
  'Core: your front end': {
    'Find a sale': ['listSales', 'getChannel'],
    'Show it': ['getSaleDescription', 'getSaleStock'],
    'Wait in the queue': ['createChallenge', 'putQueueEntry', 'getQueueEntry', 'leaveQueue'],
    'Check out': ['setRecipient', 'startPayment', 'getOrder'],
  },
  'Core: your server': {
    'Connect your shop': ['createApiKey', 'saveWebhook'],
    'Publish sales and show their prices': ['applySales', 'getPrices'],
    'Sell through your own order system': ['placeShopOrder', 'getShopOrder', 'confirmShopOrder'],
    'Cancel or refund such an order': ['releaseShopOrder', 'refundShopOrder'],
    'Charge a winner in your own checkout': ['startShopCheckout', 'reportMoney'],
    'Follow orders': ['listEvents', 'getStaffOrder'],
    'Take a product off sale': ['pullProducts'],
  },
};

export const coreSections: readonly string[] = Object.keys(stepsBySection);

/** The section of each core operation, in the order of use. */
export const core: ReadonlyMap<string, string> = new Map(
  Object.entries(stepsBySection).flatMap(([section, steps]) =>
    Object.values(steps).flatMap((ids) => ids.map((id) => [id, section] as const)),
  ),
);

/** Markdown that names operations as code, because each rendering of the reference has its own links. */
export const coreOverview: string = [
  '## Start with the core',
  `Most integrations need only these ${core.size} operations, listed in the order in which you use them.`,
  ...Object.entries(stepsBySection).map(([section, steps]) => tableOf(section, steps)),
].join('\n\n');

/** Sorts core operations first, in the order of use, and leaves the order of the rest alone. */
export function coreFirst<T extends { operationId: string }>(operations: readonly T[]): T[] {
  const order = [...core.keys()];
  const rank = ({ operationId }: T): number => (core.has(operationId) ? order.indexOf(operationId) : order.length);
  return operations.toSorted((a, b) => rank(a) - rank(b));
}

function tableOf(section: string, steps: Steps): string {
  const rows = Object.entries(steps).map(([step, ids]) => `| ${step} | ${ids.map((id) => `\`${id}\``).join(', ')} |`);
  return [`| ${section} | Operations |`, '| --- | --- |', ...rows].join('\n');
}
