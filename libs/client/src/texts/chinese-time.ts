/**
 * Puts a time in the order that Chinese shops use: `12月22日 周二 19:32（北京时间）`. `Intl` has the zone between the day and the hour, and
 * calls China's own `GMT+8`.
 * @param format for `zh-CN`, with a numeric day, hour and minute, and the zone's name
 */
export function chineseTime(format: Intl.DateTimeFormat, ms: number): string {
  const parts = Object.fromEntries(format.formatToParts(ms).map(({ type, value }) => [type, value]));
  const { month, day, weekday, hour, minute, timeZoneName } = parts;
  const zone = format.resolvedOptions().timeZone === 'Asia/Shanghai' ? '北京时间' : timeZoneName;
  return `${month}月${day}日 ${weekday ? `周${weekday.at(-1)} ` : ''}${hour}:${minute}（${zone}）`;
}
