import { describe, expect, it } from '@jest/globals';
import { operations } from '../../../apps/gateway/src/openapi/openapi-document.js';
import { files, findAll, type SourceFile } from '../../architecture/source.js';

const byProgram = 'for programs of shops, not for people (docs/build/own-shop.md)';
const byTerminal = 'seldom, and with care: the command line explains each step (docs/reference/cli.md)';
const byDoctor = 'a part of `floodgate doctor`, which checks from outside: the page shows its last report';
const shown = (where: string): string => `the page shows the same from another operation: ${where}`;

/** Operations for staff that the console does not offer, with the reason. */
const elsewhere: Record<string, string> = {
  startRehearsal: 'virtual buyers need a machine: the page shows the command for it',
  endRehearsal: 'virtual buyers need a machine: the page shows the command for it',
  checkPaymentProvider: 'operators run it after they have changed settings: the checks before a sale show the command',
  examineInstallation: byDoctor,
  probeUpload: byDoctor,
  startTestPayment: byDoctor,
  settleTestPayment: byDoctor,
  saveDoctorReport: byDoctor,
  removeCodes: byTerminal,
  moveCodes: byTerminal,
  getCodePool: byTerminal,
  setCodePolicy: byTerminal,
  reissueCodes: byTerminal,
  getReconciliation: byTerminal,
  reconcileSale: byTerminal,
  purgeSale: byTerminal,
  redeemCodes: shown('redeemAtTill'),
  listEvents: byProgram,
  startShopCheckout: byProgram,
  reportMoney: byProgram,
  applySales: byProgram,
  placeShopOrder: byProgram,
  getShopOrder: byProgram,
  confirmShopOrder: byProgram,
  releaseShopOrder: byProgram,
  refundShopOrder: byProgram,
  getSwitch: shown('listSwitches'),
  getOrderExport: shown('listOrderExports'),
  listSaleOrders: shown('listSoldOrders'),
  countSoldItems: shown('getSaleReport'),
  getWithdrawal: shown('listSoldOrders'),
};

/** The operations that source code calls. Asking whether somebody may call one does not count. */
const calledIn = (sources: readonly SourceFile[]): string[] =>
  findAll(
    sources,
    /(?:\b(?:call|run|open|requestOf|useQuery|useFreshQuery|usePages|useProgress)\(\s*'|\boperation=")(\w+)/g,
  ).map(({ found }) => found);

const staff = [...operations.values()].filter(({ path }) => path.startsWith('/v1/admin/'));

describe('the operations for staff and the console', () => {
  const placed = new Set(
    calledIn(files('apps/console/src/**/*.{ts,tsx}').filter(({ path }) => !path.includes('.spec.'))),
  );

  it('each operation has its place in the console, or a reason why not', () => {
    expect(staff.map(({ id }) => id).filter((id) => !placed.has(id) && !(id in elsewhere))).toEqual([]);
  });

  it('the reasons are only for operations that exist, and that the console lacks', () => {
    expect(Object.keys(elsewhere).filter((id) => !operations.has(id) || placed.has(id))).toEqual([]);
  });
});

it('calls are found in the source', () => {
  const text = `
    const { value } = useQuery('getAdminSale', { path });
    if (may(me, 'approveSale')) run(
      'copySale', { path, body });
    // call('deleteSale', { path });
    <ListSection operation="listSagas" />`;
  expect(calledIn([{ path: 'page.tsx', text }])).toEqual(['getAdminSale', 'copySale', 'listSagas']);
});
