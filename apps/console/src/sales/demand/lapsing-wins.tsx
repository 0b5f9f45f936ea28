import { formatCount, type Schemas } from '@floodgate/client';
import { textsOf } from '@floodgate/pages';
import type { JSX } from 'preact';
import { may } from '../../frame/may.js';
import type { Me } from '../../frame/page.js';
import { Confirm } from '../../parts/confirm.js';
import { useLanguage } from '../../parts/values.js';
import { lengthText } from '../terms/length-text.js';

type Lapses = Schemas['LapsingWins'];

export const useLapseTexts = textsOf({
  en: {
    title: 'Most winners aren’t paying',
    inSale: (sale: string) => `Most winners of ${sale} aren’t paying`,
    count: (expired: number, all: number, window: string) =>
      `${formatCount(expired)} of ${formatCount(all)} wins expired unpaid, each holding its items for up to ${window}.`,
    advice: (window: string) => `Give new winners ${window} to pay, so that the waitlist reaches more buyers in time.`,
    raffle: 'A raffle’s time to pay can’t be shortened. Postpone its closing time to reach more entrants.',
    action: (window: string) => `Shorten to ${window}`,
    question: (window: string) => `Give new winners ${window} to pay?`,
    hint: 'Current winners keep their deadlines. Everyone who is still waiting is told about the change.',
    needsApproval:
      'It takes effect once a second person approves it, and replaces any change that is pending approval.',
    done: 'Time to pay shortened',
    proposed: 'Sent for approval',
  },
  'zh-CN': {
    title: '多数抢到的买家没有付款',
    inSale: (sale) => `“${sale}”中多数抢到的买家没有付款`,
    count: (expired, all, window) =>
      `${formatCount(all)} 个订单中有 ${formatCount(expired)} 个超时未付款，每个订单最长占用库存 ${window}。`,
    advice: (window) => `建议将新订单的付款时限缩短为 ${window}，让更多候补买家来得及买到。`,
    raffle: '抽签的付款时限不能缩短。可推迟活动结束时间，让名额顺延给更多人。',
    action: (window) => `缩短为 ${window}`,
    question: (window) => `将新订单的付款时限缩短为 ${window}？`,
    hint: '已有订单的付款时间不变，仍在候补的买家会收到变更通知。',
    needsApproval: '需他人审批后生效，并会取代其他待审批的修改。',
    done: '付款时限已缩短',
    proposed: '已提交审批',
  },
});

const windowText = (seconds: number, language: string): string => lengthText(Math.max(60, seconds) * 1_000, language);

/** Returns a function that says what is happening, and what would help. */
export function useLapseDetail(): (lapses: Lapses) => string {
  const t = useLapseTexts();
  const language = useLanguage();
  return ({ expired, paid, windowSeconds, suggestedWindowSeconds: seconds }) =>
    `${t.count(expired, expired + paid, windowText(windowSeconds, language))} ${seconds ? t.advice(windowText(seconds, language)) : t.raffle}`;
}

/** Whether a new winners' window is already waiting for a second person. */
export const isWindowProposed = ({ proposal }: Pick<Schemas['SaleSummary'], 'proposal'>): boolean =>
  proposal?.changes.some(({ field }) => field === 'winnersWindowSeconds') ?? false;

interface Props {
  sale: Pick<Schemas['Sale'], 'id' | 'merchantId'>;
  me: Me;
  seconds: number;
}

/** Applies the suggested winners' window, or proposes it if the merchant needs a second person. */
export function ShortenWindow({ sale, me, seconds }: Props): JSX.Element {
  const t = useLapseTexts();
  const window = windowText(seconds, useLanguage());
  const isAlone = may(me, 'publishSale', sale);
  return (
    <Confirm
      title={t.question(window)}
      action={t.action(window)}
      onConfirm={(run) =>
        run('updateSale', { path: { id: sale.id }, query: {}, body: { winnersWindowSeconds: seconds } })
      }
      done={isAlone ? t.done : t.proposed}
    >
      <p>{t.hint}</p>
      {!isAlone && <p>{t.needsApproval}</p>}
    </Confirm>
  );
}
