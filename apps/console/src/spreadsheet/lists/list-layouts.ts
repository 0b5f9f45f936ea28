import { codeHeadings, parcelHeadings, pinWords, trackingWords } from '@floodgate/contracts/tables';
import type { Layout } from '../columns/layout.js';

export const codeLayout: Layout<'code' | 'pin'> = {
  fields: ['code', 'pin'],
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
  rules: {
    account: {
      headings: `account accounts accountid email emails emailaddress mail mailaddress userid username customerid memberid konto
        emailadresse kundennummer 账号 帐号 账户 用户id 会员id 邮箱 电子邮箱 手机号`,
      words: /account|e-?mail|\bid\b|账号|邮箱/i,
      cells: /^(?!(?:yes|no|true|false)$)/i,
      signs: /^\S+@\S+\.\w+$/,
      isCostly: true,
      need: 'required',
    },
  },
};

export type CourierField = 'order' | 'tracking' | 'carrier';

export const courierLayout: Layout<CourierField> = {
  fields: ['order', 'tracking', 'carrier'],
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
