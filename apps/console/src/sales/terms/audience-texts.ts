import { formatCount } from '@floodgate/client';
import { textsOf } from '@floodgate/pages';
import { counted } from '../../parts/words.js';

export const useAudienceTexts = textsOf({
  en: {
    accounts: (count: number) => `Accounts (${formatCount(count)})`,
    hint: 'One per line, as buyers log in with them. Invitation codes and accounts added on the sale’s page count too, and are not shown here.',
    import: 'Import a file',
    title: 'Import accounts',
    fileHint: 'A file with one account in each row. CSV, Excel and plain text work.',
    refused: (rows: string, count: number) =>
      `Skipped, because the account is invalid: ${count === 1 ? 'row' : 'rows'} ${rows}`,
    add: (count: number) => `Add ${counted(count, 'account')}`,
  },
  'zh-CN': {
    accounts: (count) => `账号（${formatCount(count)}）`,
    hint: '每行一个，须与登录账号一致。邀请码和在活动页面添加的账号同样有效，但不在此显示。',
    import: '从文件导入',
    title: '导入账号',
    fileHint: '每行一个账号的文件，支持 CSV、Excel 和纯文本。',
    refused: (rows) => `第 ${rows} 行不是有效账号，不导入。`,
    add: (count) => `添加 ${formatCount(count)} 个账号`,
  },
});
