import { formatCount } from '@floodgate/client';
import { textsOf } from '@floodgate/pages';

export const useExportTexts = textsOf({
  en: {
    title: 'Export orders',
    back: 'Back to orders',
    what: 'New export of:',
    all: 'all orders',
    workbook: 'Excel workbook (xlsx)',
    text: 'Text file (csv)',
    hint: 'A row for each item, with recipient and parcels. Postal codes and phone numbers keep their zeros in the workbook. While a sale opens, files take longer.',
    none: 'No exports yet.',
    download: 'Download',
    onlyNew: 'Export changes since then',
    sinceEarlier: 'changes only',
    progress: (done: number, all: number) => `${formatCount(done)} of ${formatCount(all)} orders`,
    states: {
      DONE: (orders: string) => `${orders} orders, available for one day`,
      FAILED: (_orders: string) => 'export failed',
      EXPIRED: (orders: string) => `${orders} orders, deleted after a day`,
    },
  },
  'zh-CN': {
    title: '订单文件',
    back: '返回订单',
    what: '新文件包含：',
    all: '全部订单',
    workbook: 'Excel 工作簿 (xlsx)',
    text: '文本文件 (csv)',
    hint: '每件商品一行，含收件人和包裹。工作簿中的邮编和电话会保留开头的零。活动开始时，生成文件需要更久。',
    none: '还没有文件。',
    download: '下载',
    onlyNew: '只要此后的新内容',
    sinceEarlier: '仅新内容',
    progress: (done, all) => `${formatCount(done)} / ${formatCount(all)} 个订单`,
    states: {
      DONE: (orders) => `${orders} 个订单，一天内可下载`,
      FAILED: () => '未能生成',
      EXPIRED: (orders) => `${orders} 个订单，一天后已删除`,
    },
  },
});
