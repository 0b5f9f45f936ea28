import { formatCount } from '@floodgate/client';
import { textsOf } from '@floodgate/pages';
import { counted } from '../../parts/words.js';

export const useAudienceTexts = textsOf({
  en: {
    accounts: (count: number) => `Accounts (${formatCount(count)})`,
    hint: 'One login email or ID per line. Accounts and invitation codes added on the sale page also apply but aren’t listed here.',
    check: (lines: string, count: number) => `Check ${count === 1 ? 'line' : 'lines'} ${lines}.`,
    import: 'Import a file',
    title: 'Import accounts',
    fileHint: 'A CSV, Excel or text file with one account per row.',
    refused: (rows: string, count: number) => `Skipped invalid accounts: ${count === 1 ? 'row' : 'rows'} ${rows}`,
    add: (count: number) => `Add ${counted(count, 'account')}`,
  },
  'zh-CN': {
    accounts: (count) => `账号（${formatCount(count)}）`,
    hint: '每行一个，须与登录账号一致。邀请码和在活动页面添加的账号同样有效，但不在此显示。',
    check: (lines) => `请检查第 ${lines} 行。`,
    import: '从文件导入',
    title: '导入账号',
    fileHint: '每行一个账号的文件，支持 CSV、Excel 和纯文本。',
    refused: (rows) => `第 ${rows} 行不是有效账号，不导入。`,
    add: (count) => `添加 ${formatCount(count)} 个账号`,
  },
});
