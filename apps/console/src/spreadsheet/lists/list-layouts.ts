import { codeHeadings, isVoided, parcelHeadings, pinWords, trackingWords } from '@floodgate/contracts/tables';
import type { Layout, OtherColumns } from '../columns/layout.js';

/** Codes and accounts that are used up, or no longer valid. */
const validity: OtherColumns = {
  harmless:
    /name|e-?mail|phone|\b(?:id|no|nr|city|country|language|created|issued|erstellt)\b|姓名|昵称|序号|创建|生成/i,
  kept: /^(?:active|valid|new|open|available|enabled|issued|subscribed|(?:un|not )(?:used|redeemed)|aktiv|gültig|neu|offen|frei|verfügbar|unbenutzt|nicht eingelöst|[未待](?:使用|兑换|核销|领取)|有效|正常|可用)$/i,
  dropped:
    /\b(?:redeemed|used|spent|claimed|sold|expired|void(?:ed)?|cancell?ed|disabled|deactivated|inactive|invalid|blocked|revoked|deleted|unsubscribed|eingelöst|benutzt|verwendet|verbraucht|verkauft|abgelaufen|gesperrt|storniert|entwertet|ungültig|inaktiv|deaktiviert)\b|已(?:使用|兑换|核销|领取|售)|过期|作废|失效|无效|冻结|停用|禁用/i,
  keepsIf:
    /\b(?:active|valid|enabled|available|unused|balance|remaining|aktiv|gültig)\b|guthaben|restwert|有效|可用|余额/i,
  dropsIf:
    /\b(?:redeemed|redemptions?|used|claimed|sold|expired|disabled|blocked|unsubscribed|usage count)\b|eingelöst|einlös|benutzt|verwendet|gesperrt|(?:已|是否)(?:使用|兑换|核销|过期)|(?:使用|兑换|核销)(?:时间|日期)/i,
};

/** Labels that bring no parcel to the buyer. */
const labels: OtherColumns = {
  harmless:
    /name|number|nummer|单号|recipient|address|street|city|country|zip|post|phone|mail|weight|length|width|height|cost|price|rate|fee|currency|date|time|service|product|item|quantity|sku|^state$|empfänger|absender|stra(?:ß|ss)e|\b(?:plz|ort|land)\b|gewicht|datum|produkt|收件|寄件|地址|[省市区]|电话|重量|运费|时间|日期|商品/i,
  kept: /^(?:ready to ship|shipped|sent|printed|created|purchased|label (?:created|printed|purchased)|(?:pre.|in.)?transit|out for delivery|delivered|picked up|manifested|completed?|active|success|ok|outbound|gedruckt|erstellt|versendet|versandt|unterwegs|zugestellt|abgeschlossen|已(?:发货|打印|揽收|揽件|签收|下单)|待揽收|运输中|派送中|正常)$/i,
  dropped:
    /refund|\breturn(?:s|ed)?\b|inbound|\b(?:failed|error)\b|erstatt|retoure|rücksend|fehler|退[款货件回]|逆向|失败/i,
  // The label of a parcel can come with the number and the address for a return.
  dropsIf:
    /^(?!.*(?:number|nummer|track|address|adresse|name|单号|地址)).*(?:refund|return|erstatt|retoure|rücksend|退[款货件回])/i,
  // `courierRows` leaves these out, by the rule that the gateway has too.
  isHandled: (head, text) => isVoided([head], [text]),
};

export const codeLayout: Layout<'code' | 'pin'> = {
  fields: ['code', 'pin'],
  wantsCodes: ({ isReference }) => !isReference,
  others: validity,
  rules: {
    code: {
      headings: `code ${codeHeadings.join(' ')} voucher vouchers couponcode coupon giftcardcode giftcardnumber cardnumber promocode
        discountcode redemptioncode serialnumber licensekey gutscheincode gutschein gutscheinnummer kartennummer 卡号 序列号`,
      words: /code|voucher|coupon|gutschein|serial|码|碼|券号/i,
      otherWords: pinWords,
      isCostly: true,
      need: 'required',
    },
    pin: {
      headings: 'pin pins pincode pinnumber cardpin securitycode password geheimzahl 密码 卡密 卡密码',
      words: pinWords,
      cells: /^(?=.*\d)\w{3,20}$/,
      isCostly: true,
      need: 'wanted',
    },
  },
};

export const invitationLayout: Layout<'code' | 'uses'> = {
  fields: ['code', 'uses'],
  wantsCodes: ({ isReference }) => !isReference,
  others: validity,
  rules: {
    code: {
      ...codeLayout.rules.code,
      headings: `${codeLayout.rules.code.headings} invitation invitationcode invitecode presalecode accesscode 邀请码`,
    },
    uses: {
      headings: 'uses maxuses usagelimit 可用次数 次数',
      words: /\buses\b|usage|次数/i,
      isCostly: true,
    },
  },
};

export const accountLayout: Layout<'account'> = {
  fields: ['account'],
  others: validity,
  rules: {
    account: {
      headings: `account accounts accountid email emails emailaddress mail mailaddress userid username customerid memberid konto
        emailadresse kundennummer 账号 帐号 账户 用户id 会员id 邮箱 电子邮箱 手机号`,
      words: /account|e-?mail|\bid\b|账号|邮箱/i,
      cells: /^(?!(?:yes|no|true|false)$)/i,
      signs: /^\S+@\S+\.\w+$|<\S+@\S+>/,
      isCostly: true,
      need: 'required',
    },
  },
};

export type CourierField = 'order' | 'tracking' | 'carrier';

export const courierLayout: Layout<CourierField> = {
  fields: ['order', 'tracking', 'carrier'],
  others: labels,
  wantsCodes: (_, used) => !used.some(({ meaning }) => meaning === 'tracking'),
  rules: {
    order: {
      headings: `order shortnumber ${parcelHeadings.order.join(' ')}`,
      words: /order|\bref|bestell|auftrag|订单|参考/i,
      otherWords: /date|time|total|value|amount|weight|status|payment|refund|datum|时间|日期|金额|状态/i,
      cells: /\d|\./,
      isCostly: true,
      need: 'required',
    },
    tracking: {
      headings: parcelHeadings.tracking.join(' '),
      words: trackingWords,
      cells: /^(?!https?:|\d{1,4}[./-]\d{1,2}[./-]\d)(?=.*\d{4})[^@]{6,}$/is,
      isCostly: true,
      need: 'wanted',
    },
    carrier: {
      headings: `carrier ${parcelHeadings.carrier.join(' ')}`,
      words: /carrier|courier|dienstleister|承运/i,
      otherWords: /fee|cost|account|\bid\b|number/i,
    },
  },
};
