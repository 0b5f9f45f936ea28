import { formatCount } from '@floodgate/client';
import { textsOf } from '@floodgate/pages';

export const useSectionTexts = textsOf({
  en: {
    show: 'Show',
    reason: 'Reason',
    /** A length of time in its largest unit. */
    duration: (seconds: number) => spoken(seconds, ['s', 'min', 'h', 'days']),
  },
  'zh-CN': {
    show: '显示',
    reason: '原因',
    duration: (seconds) => spoken(seconds, ['秒', '分钟', '小时', '天']),
  },
});

function spoken(seconds: number, [s, min, h, days]: readonly [string, string, string, string]): string {
  if (seconds < 120) return `${formatCount(seconds)} ${s}`;
  if (seconds < 7_200) return `${formatCount(Math.round(seconds / 60))} ${min}`;
  if (seconds < 172_800) return `${formatCount(Math.round(seconds / 3_600))} ${h}`;
  return `${formatCount(Math.round(seconds / 86_400))} ${days}`;
}
