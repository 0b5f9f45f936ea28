import { textsOf } from '@floodgate/pages';

export const useHoldTexts = textsOf({
  en: {
    stuck: {
      warning:
        'This order is stuck after a technical failure, and can’t be paid. An operator can release it by replaying its failed message, or cancel it by discarding that message.',
    },
    dispute: {
      name: 'Disputed',
      warning: 'The buyer has disputed this payment. Hold on to any goods until the bank decides.',
      advice: 'Respond in your payment provider’s dashboard.',
    },
    lost: {
      name: 'Charged back',
      warning: 'You lost the dispute, and the buyer’s bank has taken back money for this order.',
      advice: 'Refund the order to cancel it, or record its parcel if it has already left.',
    },
    reversed: {
      name: 'Chargeback reversed',
      notice: (kept: string) =>
        `The bank reversed the chargeback, so you have ${kept} of this payment. The order stays cancelled. If the buyer never received it, refund them in your payment provider’s dashboard.`,
    },
    household: {
      name: 'Needs review',
      warning: 'This order shares an address or phone number with another, and the sale allows one per household.',
      advice: 'Review them before shipping.',
    },
  },
  'zh-CN': {
    stuck: {
      warning: '此订单因系统故障处理受阻，无法付款。运营人员可重试其失败消息以恢复订单，或丢弃该消息以取消订单。',
    },
    dispute: {
      name: '付款争议',
      warning: '买家对这笔付款提出了争议。银行裁定前，请勿发货或交付商品。',
      advice: '请在支付服务商的后台回应。',
    },
    lost: {
      name: '已拒付',
      warning: '争议已败诉，买家的银行已撤回此订单的款项。',
      advice: '请退款以取消订单。如包裹已寄出，请记录发货。',
    },
    reversed: {
      name: '拒付已撤销',
      notice: (kept: string) =>
        `银行已撤销拒付，这笔付款中的 ${kept} 已归您所有，订单不会恢复。如买家未收到商品，请在支付服务商的后台退款。`,
    },
    household: {
      name: '待审核',
      warning: '本活动每户限购一单，而此订单的地址或电话与其他订单相同。',
      advice: '请先审核再发货。',
    },
  },
});
