import { formatCount } from '@floodgate/client';
import { textsOf } from '@floodgate/pages';
import { platformPhrases } from '../../parts/platform.texts.js';
import { reworded } from '../../parts/words.js';
import type { CellFault } from '../../spreadsheet/products/check.js';
import type { FaultKind } from '../../spreadsheet/products/fault-kind.js';
import type { FormFault } from '../terms/form-field.js';

type Texts = {
  /** What is wrong with a cell. `detail` is the number of another row, a limit, a currency, or what the platform says. */
  cells: Record<FaultKind, (detail: NonNullable<CellFault['detail']>) => string>;
  fields: Record<FormFault, string>;
};

const en: Texts = {
  cells: {
    missing: () => 'is missing',
    repeated: (row) => `is already in row ${row}`,
    'too-long': (most) => `has more than ${formatCount(Number(most))} characters`,
    'no-number': () => 'must be a number',
    'no-rate': () => 'must be a percentage, such as 19% or 7.7%',
    'too-precise': () => 'has more decimals than the currency',
    asked: () => 'can mean several things: see above',
    free: () => 'must be more than 0',
    shifted: () => 'type it again: this row has more cells than headings',
    'too-many-variants': (most) => `has more than ${most} variants`,
    'many-pictures': (most) => `only the first ${most} pictures are imported`,
    'other-currency': (currency) => `is in ${currency}, which is not the sale’s currency`,
    'below-price': () => 'is lower than the price',
    'no-picture': () => 'must start with https://, or buyers cannot see the picture',
    refused: (said) => reworded(platformPhrases, String(said), 'en') ?? 'is not valid',
    changed: () => 'was changed by the spreadsheet: type the full number',
    empty: () => 'is missing',
    error: () => 'is a spreadsheet error',
    program: () => 'comes from a program: type the plain value',
    below: () => 'is not a product',
    ruler: () => 'is not a product',
    around: () => 'is not a product',
    tooNarrow: () => 'was too wide for its column: type it again',
    encoding: () => 'has lost characters: type it again',
    misread: () => 'has wrong characters: type it again',
    noBreakSpace: () => 'contains a special space: type it again',
    apostrophes: () => 'is in apostrophes: remove them',
    quotationMarks: () => 'is in quotation marks: remove them',
    formula: () => 'is a formula: type its value',
    escaped: () => 'contains HTML: type it again',
    markup: () => 'contains HTML: type it again',
    bullet: () => 'starts with a bullet: remove it',
    listNumber: () => 'starts with a list number: remove it',
    date: () => 'became a date in the spreadsheet: type the right value',
    time: () => 'became a time in the spreadsheet: type the right value',
    truth: () => 'became TRUE or FALSE: type the right value',
    placeholder: () => 'is only a placeholder',
  },
  fields: {
    missing: 'This is required.',
    past: 'Choose a time in the future.',
    'before-opening': 'The sale must close after it opens.',
    'entries-before-opening': 'Entries must close after they open.',
    'before-draw': 'The raffle must end after entries close.',
    'no-hours': 'Enter up to 24 hours, such as 12 or 0.5.',
    'no-number': 'Enter a whole number.',
    'over-hundred': 'Enter a number from 1 to 100.',
    'no-account': 'Use up to 255 Latin letters, digits and symbols per account.',
    'no-address': 'Each link must start with https://',
  },
};

const zh: Texts = {
  cells: {
    missing: () => '未填写',
    repeated: (row) => `与第 ${row} 行重复`,
    'too-long': (most) => `超过 ${formatCount(Number(most))} 个字符`,
    'no-number': () => '必须是数字',
    'no-rate': () => '必须是百分比，例如 13% 或 9%',
    'too-precise': () => '小数位数过多',
    asked: () => '有多种含义，请在上方选择',
    free: () => '必须大于 0',
    shifted: () => '此行的单元格比列名多，请重新输入',
    'too-many-variants': (most) => `超过 ${most} 个规格`,
    'many-pictures': (most) => `只导入前 ${most} 张图片`,
    'other-currency': (currency) => `是 ${currency}，与活动货币不同`,
    'below-price': () => '低于售价',
    'no-picture': () => '必须以 https:// 开头，否则图片无法显示',
    refused: (said) => reworded(platformPhrases, String(said), 'zh-CN') ?? '无效',
    changed: () => '已被表格软件改变，请重新输入完整数字',
    empty: () => '未填写',
    error: () => '是表格的错误值',
    program: () => '是程序数据，请输入普通内容',
    below: () => '不是商品',
    ruler: () => '不是商品',
    around: () => '不是商品',
    tooNarrow: () => '列宽不足导致丢失，请重新输入',
    encoding: () => '有字符丢失，请重新输入',
    misread: () => '有乱码，请重新输入',
    noBreakSpace: () => '含有特殊空格，请重新输入',
    apostrophes: () => '带有引号，请删除',
    quotationMarks: () => '带有引号，请删除',
    formula: () => '是公式，请输入结果',
    escaped: () => '含有网页代码，请重新输入',
    markup: () => '含有网页代码，请重新输入',
    bullet: () => '以列表符号开头，请删除',
    listNumber: () => '以列表序号开头，请删除',
    date: () => '被表格软件变成了日期，请输入正确内容',
    time: () => '被表格软件变成了时间，请输入正确内容',
    truth: () => '被表格软件变成了 TRUE 或 FALSE，请输入正确内容',
    placeholder: () => '只是占位内容',
  },
  fields: {
    missing: '请填写。',
    past: '此时间已过。',
    'before-opening': '结束时间必须晚于开始时间。',
    'entries-before-opening': '报名截止须晚于报名开始。',
    'before-draw': '活动结束须晚于报名截止。',
    'no-hours': '请输入不超过 24 的小时数，例如 12 或 0.5。',
    'no-number': '请输入整数。',
    'over-hundred': '请输入 1 到 100 之间的数字。',
    'no-account': '账号最多 255 个字符，只能包含英文字母、数字和符号。',
    'no-address': '每个地址必须以 https:// 开头',
  },
};

export const useFaultTexts = textsOf({ en, 'zh-CN': zh });
