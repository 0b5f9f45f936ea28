import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const sealTest = 'apps/order/src/records/proof/seal.int-spec.ts';
const exportTest = 'apps/order/src/records/proof/export.int-spec.ts';
const purgeTest = 'apps/order/src/records/purge/purge.int-spec.ts';

/** Mutants of the ledger's hash chain, its verifier, and the comparison between Redis and Postgres. */
export const proofMutants: readonly Mutant[] = [
  {
    name: 'two-sealers',
    guard: 'only one transaction at a time seals a sale',
    file: 'apps/order/src/records/proof/seal.store.ts',
    find: 'SELECT pg_advisory_xact_lock(',
    replace: 'SELECT (',
    test: { path: sealTest, name: 'is sealed by one transaction at a time' },
  },
  {
    name: 'chain-forks',
    guard: 'the chain does not fork',
    file: 'apps/order/src/migrations/batch-ledger-seals.migration.ts',
    find: 'PRIMARY KEY (sale_id, first)',
    replace: 'CHECK (true)',
    test: {
      path: sealTest,
      name: 'contains each entry once, also if a sealer has an old snapshot of the ledger',
    },
  },
  {
    name: 'lanes-share-a-mark',
    guard: 'sealing remembers its position per lane',
    file: 'apps/order/src/records/proof/seal.store.ts',
    find: 'SELECT e.*, b.seq AS "sealedTo"',
    replace: 'SELECT e.*, (SELECT max(seq) FROM ledger_sealed WHERE sale_id = $1) AS "sealedTo"',
    test: { path: sealTest, name: 'includes an entry that commits after a later one of another lane' },
  },
  {
    name: 'seals-can-change',
    guard: 'sealed entries cannot be changed',
    file: 'apps/order/src/migrations/batch-ledger-seals.migration.ts',
    find: 'BEFORE UPDATE OR DELETE OR TRUNCATE ON ledger_chain',
    replace: 'BEFORE TRUNCATE ON ledger_chain',
    test: { path: sealTest, name: 'is append-only' },
  },
  {
    name: 'batches-can-change',
    guard: 'ledger entries cannot be changed',
    file: 'apps/order/src/migrations/pack-ledger.migration.ts',
    find: 'BEFORE UPDATE OR DELETE OR TRUNCATE ON ledger_batch',
    replace: 'BEFORE TRUNCATE ON ledger_batch',
    test: { path: 'apps/order/src/stock/ledger/ledger.int-spec.ts', name: 'is append-only' },
  },
  {
    name: 'ledger-can-be-granted',
    guard: 'no database user may change the ledger',
    file: 'apps/order/src/migrations/add-ledger-seals.migration.ts',
    find: 'REVOKE UPDATE, DELETE, TRUNCATE ON ledger, ledger_seal FROM PUBLIC, CURRENT_USER;',
    replace: '',
    test: { path: sealTest, name: 'and the ledger grant no role the right to change them' },
  },
  {
    name: 'purge-without-proof',
    guard: 'records are deleted only if the export has exactly the present ones',
    file: 'apps/order/src/records/purge/purge-sale.ts',
    find: 'names.every((name) => proof.files[name]?.sha256 === files[name]!.sha256)',
    replace: 'names.every((name) => proof.files[name])',
    test: { path: purgeTest, name: 'for the reason' },
  },
  {
    name: 'purge-takes-others',
    guard: 'a purge deletes nothing of another sale',
    file: 'apps/order/src/migrations/allow-purge.migration.ts',
    find: 'IF EXISTS (SELECT FROM gone WHERE NOT EXISTS',
    replace: 'IF EXISTS (SELECT FROM gone WHERE false AND NOT EXISTS',
    test: { path: purgeTest, name: 'during the purge of another sale' },
  },
  {
    name: 'purge-loses-late-money',
    guard: 'money that comes after a purge is refunded',
    file: 'apps/order/src/records/purge/purged-rows.store.ts',
    find: "WHERE state NOT IN ('CAPTURED', 'REFUNDED')",
    replace: 'WHERE false',
    test: { path: purgeTest, name: 'is refunded before the notice is accepted' },
  },
  {
    name: 'export-names-accounts',
    guard: 'an export contains no personal data',
    file: 'apps/order/src/records/proof/sale.exporter.ts',
    find: 'account: pseudonymOf(ridSecret, accountId),',
    replace: 'account: accountId,',
    test: { path: exportTest, name: 'does not reveal the buyers' },
  },
  {
    name: 'drift-of-what-is-under-way',
    guard: 'a difference is reported only if no messages are under way',
    file: 'apps/order/src/records/reconcile/drift.job.ts',
    find: 'if (known || before) seen.set(',
    replace: 'seen.set(',
    test: {
      path: 'apps/order/src/records/reconcile/drift.int-spec.ts',
      name: 'reports no differences while data is in transit or cannot be read',
    },
  },
  {
    name: 'sealed-entries-fill-the-limit',
    guard: 'sealing continues, however many sealed entries another lane has',
    file: 'apps/order/src/records/proof/seal.store.ts',
    find: ' AND (e.lines IS NOT NULL OR e.seq > b.seq)',
    replace: '',
    test: {
      path: 'apps/order/src/records/proof/seal.int-spec.ts',
      name: 'continues if many sealed entries of another lane are newer than the last one of a lane',
    },
  },
  {
    name: 'sealed-is-read-again',
    guard: 'the cost of sealing depends only on new entries',
    file: 'apps/order/src/records/proof/seal.store.ts',
    find: 'w.id >= (SELECT min(seq) FROM behind) /',
    replace: 'w.id >= 0 /',
    test: {
      path: 'apps/order/src/records/proof/seal.int-spec.ts',
      name: 'continues without reading sealed entries again, also if the planner has no statistics of the sale',
    },
  },
  {
    name: 'all-items-are-read',
    guard: 'the cost of an order does not depend on the number of items in its sale',
    file: 'apps/order/src/stock/ledger/lane-stock.ts',
    find: 'FROM sale_item WHERE sale_id = $1 AND item_id = wanted.item_id',
    replace: `FROM sale_item WHERE sale_id = $1 AND item_id || '' = wanted.item_id`,
    test: {
      path: 'apps/order/src/stock/ledger/ledger.int-spec.ts',
      name: 'are looked up by their keys, even when the planner has no statistics of the sale',
    },
  },
  {
    name: 'rush-is-compared',
    guard: 'busy sales are not compared, because pending work would explain any difference',
    file: 'apps/order/src/records/reconcile/drift.job.ts',
    find: 'if (!this.hasSeen(saleId) &&',
    replace: 'if (false &&',
    test: {
      path: 'apps/order/src/records/reconcile/drift.int-spec.ts',
      name: 'does not read the orders of a sale while reservations are in transit',
    },
  },
  ...(
    [
      [
        'chain-not-verified',
        'an entry must fit the chain',
        'if (entry.hash !== this.hash)',
        'if (false)',
        'an entry has another quantity',
      ],
      [
        'prefix-not-verified',
        'the ledger never promises more units than were added before',
        'if (free < 0)',
        'if (false)',
        'more was sold than there was',
      ],
      [
        'order-not-verified',
        'every held unit has an order',
        'if (!order) this.report',
        'if (!order) continue;\n      if (false) this.report',
        'an order was deleted',
      ],
      [
        'payment-not-verified',
        'everything sold has exactly one payment',
        'if (standing.length !== (amount === 0 ? 0 : 1))',
        'if (standing.length > 1)',
        'a payment was deleted',
      ],
      [
        'head-not-verified',
        'the end of the chain matches the certificate',
        'if (chain.entries !== this.#number || chain.head !== this.hash)',
        'if (false)',
        'the last entry was dropped',
      ],
      [
        'digest-not-verified',
        'the files match the certificate',
        "stated.sha256 !== digest.digest('hex')",
        'false',
        'a file does not match the certificate',
      ],
      [
        'earlier-not-verified',
        'an export contains the entries of an earlier one unchanged',
        'this.earlier.chain.head !== entry.hash',
        'false',
        'an entry and the whole chain after it were rewritten',
      ],
    ] as const
  ).map(([name, guard, find, replace, test]) => ({
    name,
    guard,
    file: 'tools/verify.mjs',
    find,
    replace,
    test: { path: exportTest, name: test },
  })),
];
