import { formatCount } from '@floodgate/client';
import { textsOf } from '@floodgate/pages';
import { counted } from '../../parts/words.js';

export const useCodeTexts = textsOf({
  en: {
    source: 'Code source',
    sources: { generated: 'Generate', typed: 'Type or paste', file: 'Import a file' },
    generateHint: 'Random codes such as K7PM-2XQD-9HTA, redeemable on the Counter page.',
    count: 'Number of codes',
    missing: (count: number) => `${counted(count, 'unit has', 'units have')} no code yet.`,
    noneMissing: 'Every unit has a code. Any you add are spares.',
    noNumber: (max: number) => `Enter a whole number from 1 to ${formatCount(max)}.`,
    generate: (count: number | null) => (count === null ? 'Generate codes' : `Generate ${counted(count, 'code')}`),
    added: (count: number) => `${counted(count, 'code')} added`,
    forTill:
      'Download the codes now if you’ll redeem them in your own till or shop. You won’t be able to see them again.',
    notDownloaded: 'You haven’t downloaded the codes. Click Done if you don’t need them.',
    download: 'Download CSV',
    done: 'Done',
    close: 'Close',
    typed: 'Codes',
    typedHint: 'One code per line, exactly as buyers should see it.',
    noCode: 'Enter at least one code.',
    severalInLine: (line: number) => `Line ${line} seems to have several codes. Put each on its own line.`,
  },
  'zh-CN': {
    source: '兑换码来源',
    sources: { generated: '自动生成', typed: '输入或粘贴', file: '导入文件' },
    generateHint: '随机生成 K7PM-2XQD-9HTA 这样的兑换码，可在“核销”页面使用。',
    count: '兑换码数量',
    missing: (count) => `还有 ${formatCount(count)} 件没有兑换码。`,
    noneMissing: '每件都已有兑换码，新增的将作为备用。',
    noNumber: (max) => `请输入 1 到 ${formatCount(max)} 之间的整数。`,
    generate: (count) => (count === null ? '生成兑换码' : `生成 ${formatCount(count)} 个兑换码`),
    added: (count) => `已添加 ${formatCount(count)} 个兑换码`,
    forTill: '如需在自己的收银系统或网店核销，请立即下载。关闭后将无法再次查看。',
    notDownloaded: '您还没有下载兑换码。如不需要，请选择“完成”。',
    download: '下载 CSV',
    done: '完成',
    close: '关闭',
    typed: '兑换码',
    typedHint: '每行一个兑换码，买家收到的与您输入的完全一致。',
    noCode: '请至少输入一个兑换码。',
    severalInLine: (line) => `第 ${line} 行似乎有多个兑换码，请每行只填一个。`,
  },
});
