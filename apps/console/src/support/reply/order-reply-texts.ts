import type { Language } from '@floodgate/client';
import type { MoneyFate, Note, Statement } from './order-reply.js';

/** An order's facts in the buyer's language. A time is null if the order has none. */
export interface Facts {
  items: string;
  sale: string;
  amount: string;
  refund: string;
  reserved: string;
  payBy: string | null;
  refundedAt: string | null;
  collectedAt: string | null;
  tracking: string | null;
  /** The number of the order that replaced this one. */
  replacement: string | null;
}

interface Words {
  statements: Record<Statement, (facts: Facts) => string>;
  money: Record<MoneyFate, (facts: Facts) => string>;
  notes: Record<Note, string>;
}

const by = ({ payBy }: Facts): string => (payBy === null ? 'in time' : `by ${payBy}`);
const reserved = (f: Facts): string => `You reserved ${f.items} in “${f.sale}” on ${f.reserved}`;
const holding = (f: Facts): string => `We’re holding ${f.items} for you from “${f.sale}”.`;
const order = (f: Facts): string => `Your order for ${f.items}`;
const cancelled = (f: Facts): string => `${order(f)} has been cancelled.`;
const newOrder = (f: Facts): string => (f.replacement === null ? 'a new order' : `order ${f.replacement}`);

const english: Words = {
  statements: {
    'payment-timeout': (f) => `${reserved(f)}. We didn’t receive payment ${by(f)}, so your reservation expired.`,
    'payment-declined': (f) =>
      `${reserved(f)}, but your payment was declined and the order was cancelled. Your bank can tell you more.`,
    'cancelled-by-buyer': (f) => `${order(f)} was cancelled at your request.`,
    'cancelled-by-staff': (f) => `${reserved(f)}, and we cancelled the order before it was paid.`,
    'cancelled-by-partner': (f) => `${order(f)} was cancelled by the seller you ordered from.`,
    'out-of-inventory': (f) => `${reserved(f)}, but we’re sorry to say we ran out of stock.`,
    'order-rejected': (f) =>
      `${reserved(f)}, but we couldn’t accept the order. This usually means that too few items were left or a purchase limit was reached, but our records don’t show the exact reason.`,
    'processing-failed': (f) =>
      `${reserved(f)}, but a technical problem on our side kept us from placing your order. We’re sorry.`,
    'price-changed': (f) => `${reserved(f)}, but the price changed, so your order wasn’t placed.`,
    'sale-withdrawn': (f) => `Unfortunately, “${f.sale}” was cancelled, along with your order for ${f.items}.`,
    'buyer-excluded': (f) =>
      `${order(f)} was cancelled because your account is excluded from this sale. If you think this is a mistake, please let us know.`,
    'not-collected': (f) => `${reserved(f)}. The order wasn’t picked up ${by(f)}, so your reservation expired.`,
    'units-missing': (f) =>
      `Part of your order for ${f.items} was out of stock at pickup, so we moved the rest to ${newOrder(f)}.`,
    'product-pulled': (f) =>
      `${reserved(f)}, but we had to take a product in it off sale and cancel the order. We’re sorry.`,
    'codes-missing': (f) => `${order(f)} was cancelled because we ran out of voucher codes. We’re sorry.`,
    'one-per-household': (f) =>
      `${cancelled(f)} This sale is limited to one order per household, and yours shared an address or phone number with another.`,
    'refunded-by-staff': cancelled,
    'refunded-at-provider': cancelled,
    'refunded-by-shop': cancelled,
    'refunded-by-partner': (f) => `${order(f)} was cancelled by the seller you ordered from.`,
    refunded: cancelled,
    'unknown-end': (f) => `${cancelled(f)} We can’t see the reason right now.`,
    replaced: (f) =>
      `Your payment for ${f.items} arrived after your reservation had ended, so we used it for ${newOrder(f)}.`,
    'lost-dispute': (f) => `${order(f)} was cancelled after you disputed its payment with your bank.`,
    stuck: (f) =>
      `${reserved(f)}, but a technical problem on our side is holding up your order. It can’t be paid until our technical team releases it, and your items stay reserved meanwhile.`,
    closing: (f) =>
      `Your reservation of ${f.items} has ended, and we’re checking whether your payment went through. If it did, we’ll either confirm your order or refund you.`,
    unpaid: (f) => `${holding(f)} To complete your order, please pay ${f.amount} ${by(f)} under “My orders”.`,
    'unpaid-elsewhere': (f) =>
      `${holding(f)} To complete your order, please pay ${by(f)} in the checkout where you started it.`,
    'pay-at-pickup': (f) => `${holding(f)} Please pick up your order ${by(f)} and pay ${f.amount} at the counter.`,
    'held-for-dispute': (f) => `${order(f)} is on hold until your bank has decided on the dispute about its payment.`,
    'held-after-chargeback': (f) => `${order(f)} is on hold because your bank has taken back money for it.`,
    'held-for-household': (f) =>
      `${order(f)} is on hold while we review it. This sale is limited to one order per household, and yours shares an address or phone number with another.`,
    'withdrawal-open': (f) => `${order(f)} is on hold while we process your withdrawal.`,
    'delivery-unknown': (f) => `We have your order for ${f.items}, but can’t see its delivery status right now.`,
    'needs-address': (f) =>
      `We have your order for ${f.items}. Please add your address or contact details under “My orders” so we can get it to you.`,
    'ready-for-pickup': (f) => `${order(f)} is confirmed, and you can pick it up at the counter.`,
    confirmed: (f) => `${order(f)} is confirmed.`,
    'to-ship': (f) => `${order(f)} is confirmed. We’ll let you know when it ships.`,
    packed: (f) => `${order(f)} is packed. We’ll let you know when it ships.`,
    shipped: (f) => `${order(f)} is on its way${f.tracking ? `: ${f.tracking}` : ''}.`,
    delivered: (f) =>
      `${order(f)} was delivered${f.tracking ? ` (${f.tracking})` : ''}. If you can’t find it, please check with your neighbours, then let us know.`,
    collected: (f) => `${order(f)} was picked up${f.collectedAt ? ` on ${f.collectedAt}` : ''}.`,
    'with-shop': (f) => `${order(f)} is confirmed. You can follow its delivery in the shop where you paid.`,
    'codes-follow': (f) => `${order(f)} is confirmed, but its codes haven’t been issued yet.`,
    codes: (f) => `You’ll find your codes for ${f.items} under “My orders”.`,
    'codes-elsewhere': (f) =>
      `Your codes for ${f.items} have been issued. You’ll get them from the shop where you ordered.`,
    redeemed: (f) => `Your codes for ${f.items} have been redeemed.`,
    'nothing-owed': (f) => `Nothing is left to deliver from your order for ${f.items}.`,
  },
  money: {
    'not-charged': () => 'You were not charged.',
    'no-payment-reported': () =>
      'We have no payment on record for it. If you were charged at checkout, please let us know.',
    'late-payment': () => 'Your payment arrived afterwards, and we’ll either place a new order with it or refund it.',
    refunding: (f) =>
      `A refund of ${f.refund} is in progress. Once sent, it can take up to ten working days to arrive.`,
    refunded: (f) =>
      `We refunded ${f.refund}${f.refundedAt ? ` on ${f.refundedAt}` : ''}. It can take up to ten working days to appear on your statement.`,
    'refund-failed': () =>
      'We tried to refund you, but the money couldn’t be sent to your bank. We still owe it to you.',
    'charged-back': () => 'Your bank has returned the money to you.',
    'chargeback-reversed': () => 'Your bank has since reversed the chargeback, so we have your payment again.',
  },
  notes: {
    'withdrawal-open': 'We’ve received your withdrawal and are processing it.',
    'dispute-open': 'Your bank hasn’t decided on the dispute about its payment yet.',
    'paid-twice': 'You paid more than once, and we refund every extra payment in full.',
    'kept-despite-cancelled-sale': 'The sale was cancelled, but you keep what you have already received.',
  },
};

const before = ({ payBy }: Facts): string => (payBy === null ? '规定时间内' : ` ${payBy}前`);
const won = (f: Facts): string => `您于 ${f.reserved}在“${f.sale}”抢到的 ${f.items}`;
const yours = (f: Facts): string => `您的订单（${f.items}）`;
const closed = (f: Facts): string => `${yours(f)}已取消。`;
const successor = (f: Facts): string => (f.replacement === null ? '新订单' : `新订单 ${f.replacement}`);
const tracked = (f: Facts): string => (f.tracking ? `，物流单号：${f.tracking}` : '');

const chinese: Words = {
  statements: {
    'payment-timeout': (f) => `${won(f)}，因未在${before(f)}付款，订单已超时取消。`,
    'payment-declined': (f) => `${won(f)}，因支付失败，订单已取消。失败原因请咨询发卡行。`,
    'cancelled-by-buyer': (f) => `${yours(f)}已按您的要求取消。`,
    'cancelled-by-staff': (f) => `${won(f)}，已由我们在付款前取消。`,
    'cancelled-by-partner': (f) => `${yours(f)}已由您下单的卖家取消。`,
    'out-of-inventory': (f) => `非常抱歉，${won(f)}，因库存不足，订单已取消。`,
    'order-rejected': (f) => `${won(f)}未能下单。通常是因为库存不足或超出限购，但我们没有记录具体原因。`,
    'processing-failed': (f) => `非常抱歉，${won(f)}，因我们的系统故障未能下单。`,
    'price-changed': (f) => `${won(f)}，因价格有变动，未生成订单。`,
    'sale-withdrawn': (f) => `很抱歉，“${f.sale}”活动已取消，${yours(f)}也已一并取消。`,
    'buyer-excluded': (f) => `您的账号已被限制参与本场活动，${yours(f)}已取消，如有疑问请联系我们核实。`,
    'not-collected': (f) => `${won(f)}，因未在${before(f)}取货，订单已超时取消。`,
    'units-missing': (f) => `${yours(f)}取货时部分商品缺货，其余商品已转入${successor(f)}。`,
    'product-pulled': (f) => `非常抱歉，因其中的商品已下架，${closed(f)}`,
    'codes-missing': (f) => `非常抱歉，因券码不足，${closed(f)}`,
    'one-per-household': (f) => `${closed(f)}本场活动每户限购一单，您的订单与其他订单的收货地址或手机号相同。`,
    'refunded-by-staff': closed,
    'refunded-at-provider': closed,
    'refunded-by-shop': closed,
    'refunded-by-partner': (f) => `${yours(f)}已由您下单的卖家取消。`,
    refunded: closed,
    'unknown-end': (f) => `${closed(f)}我们暂时查不到具体原因。`,
    replaced: (f) => `您为 ${f.items} 支付的款项在订单结束后才到账，已用于${successor(f)}。`,
    'lost-dispute': (f) => `因您向银行发起了争议（拒付），${closed(f)}`,
    stuck: (f) => `${won(f)}，因我们的系统故障暂时无法付款，需等待技术团队处理，期间商品仍为您保留。`,
    closing: (f) => `${yours(f)}已结束，我们正在核实您是否已付款。如已付款，我们会确认订单或为您退款。`,
    unpaid: (f) => `您在“${f.sale}”抢到的 ${f.items} 还未付款，请在${before(f)}到“我的订单”付款 ${f.amount}。`,
    'unpaid-elsewhere': (f) => `您在“${f.sale}”抢到的 ${f.items} 还未付款，请在${before(f)}回到下单时的结算页付款。`,
    'pay-at-pickup': (f) =>
      `您在“${f.sale}”抢到的 ${f.items} 已为您保留，请在${before(f)}到店自提，取货时付款 ${f.amount}。`,
    'held-for-dispute': (f) => `${yours(f)}存在付款争议，银行裁定前暂停处理。`,
    'held-after-chargeback': (f) => `您的银行已撤回款项，${yours(f)}暂停处理。`,
    'held-for-household': (f) =>
      `${yours(f)}正在审核，暂停处理。本场活动每户限购一单，您的订单与其他订单的收货地址或手机号相同。`,
    'withdrawal-open': (f) => `我们正在处理您的撤销申请，${yours(f)}暂不发货。`,
    'delivery-unknown': (f) => `我们已收到${yours(f)}，但暂时查不到配送状态。`,
    'needs-address': (f) => `我们已收到${yours(f)}，请到“我的订单”填写收货地址或联系方式，以便尽快为您安排。`,
    'ready-for-pickup': (f) => `${yours(f)}已确认，请到店自提。`,
    confirmed: (f) => `${yours(f)}已确认。`,
    'to-ship': (f) => `${yours(f)}已确认，发货后将通知您。`,
    packed: (f) => `${yours(f)}已打包，发货后将通知您。`,
    shipped: (f) => `${yours(f)}已发货${tracked(f)}，请注意查收。`,
    delivered: (f) => `${yours(f)}已送达${tracked(f)}。如未收到，请先确认是否由他人代收，仍未找到请联系我们。`,
    collected: (f) => `${yours(f)}已${f.collectedAt ? `于 ${f.collectedAt}` : ''}取货。`,
    'with-shop': (f) => `${yours(f)}已确认，配送进度请在您付款的店铺查看。`,
    'codes-follow': (f) => `${yours(f)}已确认，券码尚未发放。`,
    codes: (f) => `您购买的 ${f.items} 已发放券码，可在“我的订单”中查看。`,
    'codes-elsewhere': (f) => `您购买的 ${f.items} 已发放券码，请在您下单的店铺查看。`,
    redeemed: (f) => `您购买的 ${f.items} 的券码已核销。`,
    'nothing-owed': (f) => `${yours(f)}已没有待交付的商品。`,
  },
  money: {
    'not-charged': () => '未产生任何扣款。',
    'no-payment-reported': () => '我们没有该订单的付款记录。如您在结算时已被扣款，请联系我们。',
    'late-payment': () => '您的款项随后才到账，我们会用它重新下单或为您退款。',
    refunding: (f) => `${f.refund} 正在退款中，退款发出后预计 10 个工作日内到账。`,
    refunded: (f) =>
      `已${f.refundedAt ? `于 ${f.refundedAt}` : ''}退款 ${f.refund}，预计 10 个工作日内到账，具体以银行为准。`,
    'refund-failed': () => '我们已发起退款，但款项未能退到您的银行，这笔钱仍会退还给您。',
    'charged-back': () => '款项已由银行退还给您。',
    'chargeback-reversed': () => '银行随后撤销了拒付，这笔款项已回到我们这里。',
  },
  notes: {
    'withdrawal-open': '我们已收到您的撤销申请，正在处理。',
    'dispute-open': '银行尚未对付款争议作出裁定。',
    'paid-twice': '您重复付款的部分会全额退还。',
    'kept-despite-cancelled-sale': '活动虽已取消，您已收到的商品和券码不受影响。',
  },
};

export const orderWords: Record<Language, Words> = { en: english, 'zh-CN': chinese };
