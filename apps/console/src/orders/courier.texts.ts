import { formatCount } from '@floodgate/client';
import { textsOf } from '@floodgate/pages';
import { counted } from '../parts/words.js';

const orders = (count: number): string => counted(count, 'parcel');

export const useCourierTexts = textsOf({
  en: {
    title: 'Ship with a courier’s file',
    back: 'Back to the orders',
    file: 'File of the courier',
    fileHint:
      'CSV, xlsx, xls or ods, with a column for the order or reference. A tracking number and a carrier are used if they are there.',
    carrier: 'Carrier',
    carrierHint: 'For rows that name none',
    further:
      'Orders that have a parcel already get another one. Otherwise, a new tracking number corrects the old one.',
    reading: 'Reading the file…',
    preview: (count: number) => `${orders(count)} can be shipped`,
    shipped: (count: number) => `${orders(count)} shipped`,
    ship: (count: number) => `Ship ${orders(count)}`,
    before: (count: number) => `${orders(count)} ${count === 1 ? 'was' : 'were'} shipped before.`,
    refused: (count: number) =>
      `${formatCount(count)} ${count === 1 ? 'row is' : 'rows are'} left out, with the reason beside it.`,
    faults: {
      'too-large': 'The file is larger than 20 MB. Save only the sheet with the parcels.',
      'too-large-unpacked': 'The workbook is too large. Save the sheet with the parcels as CSV.',
      password: 'The workbook has a password. Save it without one.',
      empty: 'The file is empty.',
      'no-table': 'This is no table. Save the list as CSV or xlsx.',
      unreadable: 'The file is damaged. Save it again as CSV or xlsx.',
      'too-many-rows': 'The workbook has more than 10,000 rows. Save the sheet as CSV.',
    },
  },
  'zh-CN': {
    title: '按快递文件发货',
    back: '返回订单',
    file: '快递公司的文件',
    fileHint: 'CSV、xlsx、xls 或 ods，需有订单号或参考号一列。如有运单号和快递公司，也会使用。',
    carrier: '快递公司',
    carrierHint: '用于未注明快递公司的行',
    further: '已有包裹的订单再添加一个包裹。否则，新运单号将更正旧运单号。',
    reading: '正在读取文件…',
    preview: (count) => `${formatCount(count)} 个包裹可以发货`,
    shipped: (count) => `${formatCount(count)} 个包裹已发货`,
    ship: (count) => `将 ${formatCount(count)} 个包裹发货`,
    before: (count) => `${formatCount(count)} 个包裹此前已发货。`,
    refused: (count) => `${formatCount(count)} 行未处理，原因见该行。`,
    faults: {
      'too-large': '文件超过 20 MB。请只保存包裹所在的工作表。',
      'too-large-unpacked': '工作簿过大。请将包裹所在的工作表另存为 CSV。',
      password: '工作簿有密码。请另存为无密码的文件。',
      empty: '文件为空。',
      'no-table': '这不是表格。请将列表另存为 CSV 或 xlsx。',
      unreadable: '文件已损坏。请重新另存为 CSV 或 xlsx。',
      'too-many-rows': '工作簿超过 10,000 行。请将工作表另存为 CSV。',
    },
  },
});
