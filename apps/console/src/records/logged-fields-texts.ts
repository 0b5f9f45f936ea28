import type { Language } from '@floodgate/client';
import { fieldName } from '../reasons/field-names-texts.js';

/** The fields of the audit log that no form has, in English and Chinese. */
const fields: Readonly<Record<string, readonly [english: string, chinese: string]>> = {
  accepted: ['Accepted', '已接受'],
  accountId: ['Account', '账号'],
  accounts: ['Accounts', '账号'],
  activity: ['Activity', '系列活动'],
  added: ['Added', '新增'],
  approvedBy: ['Approved by', '审核人'],
  armError: ['Why it can’t open', '无法开始的原因'],
  by: ['By', '方式'],
  bytes: ['Size in bytes', '字节数'],
  challenge: ['Bot check', '人机验证'],
  currency: ['Currency', '币种'],
  differences: ['Discrepancies', '差异'],
  domain: ['Domain', '域名'],
  domains: ['Domains', '域名'],
  duplicates: ['Duplicates', '重复'],
  editedBy: ['Edited by', '修改人'],
  entries: ['Entries', '条目'],
  error: ['Error', '错误'],
  expiresAt: ['Expires', '到期时间'],
  format: ['Format', '格式'],
  isFound: ['Found', '已找到'],
  kind: ['Type', '类型'],
  letters: ['Messages', '消息'],
  merchantId: ['Merchant', '商家'],
  number: ['Number', '编号'],
  onRefund: ['After a refund', '退款后'],
  orderId: ['Order', '订单'],
  orders: ['Orders', '订单'],
  pausedByMerchant: ['Paused by the merchant', '由商家暂停'],
  payBy: ['Pay by', '付款期限'],
  payment: ['Payment', '付款'],
  paymentId: ['Payment', '付款'],
  proposedBy: ['Requested by', '申请人'],
  redeemed: ['Redeemed', '已核销'],
  proposedChanges: ['Requested changes', '申请的修改'],
  reference: ['Reference', '参考号'],
  refunds: ['Refunds', '退款'],
  rehearsal: ['Rehearsal', '演练'],
  rejectionReason: ['Reason for rejection', '驳回原因'],
  replaced: ['Replaced', '已替换'],
  result: ['Result', '结果'],
  returned: ['Returned', '已退回'],
  rights: ['Permissions', '权限'],
  roles: ['Roles', '角色'],
  saleId: ['Sale', '活动'],
  state: ['Status', '状态'],
  step: ['Step', '步骤'],
  stock: ['Stock', '库存'],
  stocks: ['Stock', '库存'],
  submittedBy: ['Submitted by', '提交人'],
  units: ['Units', '件数'],
  value: ['Value', '值'],
  version: ['Version', '版本'],
};

/** The log keeps what every release has written, so a field without a label is spelled out: `firstPart` becomes "First part". */
export function loggedFieldText(name: string, language: Language): string {
  if (Object.hasOwn(fields, name)) return fields[name]![language === 'en' ? 0 : 1];
  const words = name.replaceAll(/(?<=[a-z])[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
  return fieldName(name, language) ?? words.charAt(0).toUpperCase() + words.slice(1);
}
