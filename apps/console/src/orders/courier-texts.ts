import { formatCount } from '@floodgate/client';
import { textsOf } from '@floodgate/pages';
import { counted } from '../parts/words.js';

const orders = (count: number): string => counted(count, 'parcel');

export const useCourierTexts = textsOf({
  en: {
    title: 'Import tracking numbers',
    back: 'Back to orders',
    fileHint:
      'Upload a CSV or Excel file with an order number, order ID or your own reference in each row. You’ll see a preview first.',
    carrier: 'Carrier',
    carrierHint: 'Used for rows without a carrier',
    further: 'Add as extra parcels instead of replacing existing tracking numbers.',
    despiteHold: 'Include held or withdrawn orders, because their parcels have already left.',
    reading: 'Checking orders…',
    voided: (rows: string, count: number) => `Skipped voided labels: ${count === 1 ? 'row' : 'rows'} ${rows}`,
    untracked: (count: number) => `Ship ${counted(count, 'order')} without a tracking number?`,
    untrackedHint: (rows: string, count: number) => `No tracking number in ${count === 1 ? 'row' : 'rows'} ${rows}.`,
    leaveOut: 'No, not shipped yet',
    shipAnyway: 'Yes, ship without tracking',
    preview: (count: number) => `${orders(count)} ready to ship`,
    shipped: (count: number) => `${orders(count)} shipped`,
    ship: (count: number) => `Ship ${orders(count)}`,
    before: (count: number) => `${orders(count)} ${count === 1 ? 'was' : 'were'} already shipped.`,
    refused: (count: number) =>
      `${formatCount(count)} ${count === 1 ? 'row is' : 'rows are'} skipped. See the reasons below.`,
  },
  'zh-CN': {
    title: '导入运单号',
    back: '返回订单',
    fileHint: '支持 CSV 和 Excel 文件，每行填写订单号、订单 ID 或店铺自己的参考号。发货前会先显示预览。',
    carrier: '快递公司',
    carrierHint: '用于未注明快递公司的行',
    further: '已有包裹的订单再添加一个包裹。否则，新运单号将更正旧运单号。',
    despiteHold: '包裹已寄出：已暂停发货或买家已撤销的订单也一并记录。',
    reading: '正在核对订单…',
    voided: (rows) => `第 ${rows} 行的面单已作废，不发货。`,
    untracked: (count) => `${formatCount(count)} 个订单没有运单号，仍要发货吗？`,
    untrackedHint: (rows) => `第 ${rows} 行缺少运单号。`,
    leaveOut: '否，尚未发出',
    shipAnyway: '是，无运单号发货',
    preview: (count) => `${formatCount(count)} 个包裹可以发货`,
    shipped: (count) => `${formatCount(count)} 个包裹已发货`,
    ship: (count) => `将 ${formatCount(count)} 个包裹发货`,
    before: (count) => `${formatCount(count)} 个包裹此前已发货。`,
    refused: (count) => `${formatCount(count)} 行未处理，原因见该行。`,
  },
});
