import { textsOf } from '@floodgate/pages';
import { exactAccount } from '@floodgate/contracts/tables';
import type { JSX } from 'preact';
import { Confirm } from '../parts/confirm.js';

const useTexts = textsOf({
  en: {
    action: 'Log out everywhere',
    ask: 'Log this buyer out on all devices?',
    consequence:
      'This hides codes and addresses on a lost phone. Orders aren’t affected, and the buyer can log back in right away.',
    advice: 'If the phone has access to their email, ask them to change that password first.',
    reason: 'Logged out by support in the console',
    done: 'Buyer logged out everywhere.',
  },
  'zh-CN': {
    action: '退出所有设备',
    ask: '让该买家在所有设备上退出登录？',
    consequence: '丢失的手机将无法再查看券码和地址。订单不受影响，买家可以立即重新登录。',
    advice: '如果该手机能收取买家的邮件，请让买家先修改邮箱密码。',
    reason: '客服在控制台中让买家退出登录',
    done: '该买家已在所有设备上退出登录。',
  },
});

/** The button that ends all logins of a buyer. @param merchantId limits it to this shop's customer */
export function EndLogins({
  accountId,
  merchantId,
}: {
  accountId: string;
  merchantId: string | undefined;
}): JSX.Element {
  const t = useTexts();
  const request = { path: { accountId: exactAccount(accountId) }, query: { merchantId }, body: { reason: t.reason } };
  return (
    <Confirm title={t.ask} action={t.action} onConfirm={(run) => run('endLogins', request)} done={t.done}>
      <p>{t.consequence}</p>
      <p>{t.advice}</p>
    </Confirm>
  );
}
