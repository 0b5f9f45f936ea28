import { saleStateAt, type SaleDocument, type SaleSummaryView, type SaleView } from '@floodgate/contracts';
import { isoTime } from '@floodgate/platform';
import { proposalView } from './change/proposal.view.js';
import { currencyOf, idOfItem, type OfferedItem, type Sale, type SaleContent, type SaleItem } from './sale.entity.js';
import { waveViews } from './waves.js';

/** The sale as staff see it (schema `Sale` of the public API). Its state is the one at the time `nowMs`. */
export function saleView(sale: Sale, nowMs: number): SaleView {
  return {
    id: sale.id,
    state: saleStateAt(sale, nowMs),
    version: sale.version,
    ...termsOf(sale),
    ...(sale.activity ? { activityId: sale.activity.id, activityTitle: sale.activity.title } : {}),
    items: sale.items.map((item) => ({ id: idOfItem(sale, item), ...offerOf(item, sale) })),
    submittedBy: sale.submittedBy,
    approvedBy: sale.approvedBy,
    createdAt: isoTime(sale.createdAtMs),
    updatedAt: isoTime(sale.updatedAtMs),
    armError: sale.armError,
    rejectionReason: sale.rejectionReason,
    audience: sale.audience && { accounts: sale.audience.accounts },
    ...(sale.proposal ? { proposal: proposalView(sale, sale.proposal) } : {}),
    ...(sale.purgedAtMs === undefined ? {} : { purgedAt: isoTime(sale.purgedAtMs) }),
  };
}

/** The fields that a merchant sets, except items and audience. They are the same in requests and answers. */
export const termsOf = (sale: SaleContent) => ({
  title: sale.title,
  ...descriptionOf(sale),
  merchantId: sale.merchantId,
  mode: sale.mode,
  opensAt: isoTime(sale.opensAtMs),
  closesAt: isoTime(sale.closesAtMs),
  paymentWindowSeconds: sale.paymentWindowSeconds,
  payment: sale.collectByMs === null ? ('online' as const) : ('at-pickup' as const),
  ...(sale.collectByMs === null ? {} : { collectBy: isoTime(sale.collectByMs) }),
  latePayment: sale.latePayment,
  afterDecline: sale.afterDecline,
  returns: sale.returns,
  recipient: sale.recipient,
  limits: sale.limits,
  challenge: sale.challenge,
  codes: sale.codes,
});

/** An item as requests and answers have it, without its id. */
export function offerOf(item: OfferedItem & Partial<SaleItem>, { opensAtMs }: SaleContent) {
  const { number: _number, priceFromMs: _price, wavesAddedAtMs: _times, ...rest } = item;
  const { received: _received, passedOn: _passedOn, waves, ...offer } = rest;
  return { ...offer, ...(waves ? { waves: waveViews(waves, opensAtMs) } : {}) };
}

/** The sale in a brief list: its items are only counted. */
export function briefView(sale: Sale, nowMs: number): SaleSummaryView {
  const { items, ...view } = saleView(sale, nowMs);
  return { ...view, itemCount: items.length, units: items.reduce((sum, { quota }) => sum + quota, 0) };
}

/** The data that other services need to sell the sale, including the secret. It must be sent only to services of the platform. */
export function saleDocument(sale: Sale): SaleDocument {
  return {
    saleId: sale.id,
    version: sale.version,
    state: sale.state,
    title: sale.title,
    ...descriptionOf(sale),
    merchantId: sale.merchantId,
    ...(sale.shop ? { shop: sale.shop } : {}),
    ...(sale.activity ? { activity: sale.activity } : {}),
    mode: sale.mode,
    opensAtMs: sale.opensAtMs,
    closesAtMs: sale.closesAtMs,
    paymentWindowMs: sale.paymentWindowSeconds * 1_000,
    ...(sale.collectByMs === null ? {} : { collectByMs: sale.collectByMs }),
    latePayment: sale.latePayment,
    afterDecline: sale.afterDecline,
    returns: sale.returns,
    recipient: sale.recipient,
    ...(sale.codes === 'all' ? { needsAllCodes: true } : {}),
    limits: {
      perAccount: sale.limits.perAccount ?? null,
      perIp: sale.limits.perIp ?? null,
      attemptsPerMinute: sale.limits.attemptsPerMinute ?? null,
    },
    challenge: sale.challenge,
    currency: currencyOf(sale),
    ridSecret: sale.ridSecret,
    lanes: sale.lanes,
    audience: sale.audience && { byCode: sale.audience.byCode },
    ...(sale.endedAtMs === undefined ? {} : { endedAtMs: sale.endedAtMs }),
    ...(sale.neverOpened ? { neverOpened: true } : {}),
    ...(sale.archived ? { archived: true } : {}),
    items: sale.items.map((item) => ({
      itemId: idOfItem(sale, item),
      skuId: item.skuId,
      title: item.title,
      ...(item.description === undefined ? {} : { description: item.description }),
      imageUrl: item.imageUrl,
      ...(item.moreImageUrls === undefined ? {} : { moreImageUrls: item.moreImageUrls }),
      ...(item.deliveryNote === undefined ? {} : { deliveryNote: item.deliveryNote }),
      kind: item.kind,
      price: item.price.amount,
      listPrice: item.listPrice?.amount ?? null,
      quota: item.quota,
      perAccount: item.perAccount,
      ...(item.stockVersion === undefined ? {} : { stockVersion: item.stockVersion }),
      ...(item.waves ? { waves: item.waves, wavesAddedAtMs: item.wavesAddedAtMs ?? [] } : {}),
    })),
  };
}

const descriptionOf = ({ description, imageUrls }: SaleContent): Pick<Sale, 'description' | 'imageUrls'> => ({
  ...(description === undefined ? {} : { description }),
  ...(imageUrls === undefined ? {} : { imageUrls }),
});
