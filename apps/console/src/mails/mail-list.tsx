import './mails.css';
import type { Schemas } from '@floodgate/client';
import { exactAccount } from '@floodgate/contracts/tables';
import type { JSX } from 'preact';
import { useQuery } from '../parts/use-query.js';
import { Confirm } from '../parts/confirm.js';
import { ErrorMessage } from '../parts/error-message.js';
import { Technical } from '../parts/technical.js';
import { Time, useLanguage } from '../parts/values.js';
import { mailKindName, mailProblemText, useMailTexts } from './mails-texts.js';

type Mail = Schemas['BuyerMail'];

/** Staff watch a mail leave while the buyer is on the phone. */
const everyMs = 5_000;
const chips = { waiting: 'warn', sent: 'good', skipped: '', failed: 'bad' } as const;

interface Props {
  id: string;
  heading: 'h2' | 'h4';
  maySend: boolean;
}

/** What became of the mails about an order. */
export function OrderMails({ id, heading: Heading, maySend }: Props): JSX.Element {
  const t = useMailTexts();
  const { value: mails, error, reload } = useQuery('listOrderMails', { path: { id } }, { everyMs });
  return (
    <div class="buyer-mails">
      <Heading>{t.title}</Heading>
      <ErrorMessage error={error} onRetry={reload} />
      {mails && <ServerDown {...mails} />}
      {mails?.items.length === 0 && <p>{mails.byMail ? t.none : t.noMail}</p>}
      {mails && mails.items.length > 0 && (
        <ul>
          {mails.items.map((mail) => (
            <MailRow key={mail.id} mail={mail} orderId={maySend ? id : null} />
          ))}
        </ul>
      )}
      {mails?.address?.includes('@') && (
        <small>
          {t.goTo} {mails.address}
        </small>
      )}
    </div>
  );
}

/** A buyer's reminder, queue and raffle emails. @param showsEmpty whether to say that there are none */
export function SaleMails({
  accountId,
  merchantId,
  showsEmpty,
}: {
  accountId: string;
  merchantId: string | undefined;
  showsEmpty: boolean;
}): JSX.Element | null {
  const t = useMailTexts();
  const {
    value: mails,
    error,
    reload,
  } = useQuery('listPersonMails', { path: { accountId: exactAccount(accountId) }, query: { merchantId } });
  if (!mails) return <ErrorMessage error={error} onRetry={reload} />;
  if (mails.items.length === 0 && !showsEmpty) return <ServerDown {...mails} />;
  return (
    <section class="card buyer-mails">
      <h3>{t.aboutSales}</h3>
      <ServerDown {...mails} />
      {mails.items.length === 0 && <p>{mails.byMail ? t.none : t.noMail}</p>}
      <ul>
        {mails.items.map((mail, at) => (
          <MailRow key={at} mail={mail} orderId={null} />
        ))}
      </ul>
    </section>
  );
}

function ServerDown({ serverDownSince }: Schemas['BuyerMails']): JSX.Element | null {
  const t = useMailTexts();
  if (!serverDownSince) return null;
  return (
    <p class="notice warn">
      {t.down} <Time iso={serverDownSince} />
    </p>
  );
}

/** @param orderId null: the mail cannot be sent again from here */
function MailRow({ mail, orderId }: { mail: Mail; orderId: string | null }): JSX.Element {
  const t = useMailTexts();
  const language = useLanguage();
  const { id: mailId, state, problem, error, timesSentAgain } = mail;
  const name = mailKindName(mail.kind, language);
  const about = mail.subject ?? mail.saleTitle;
  const time = mail.sentAt ?? mail.createdAt;
  return (
    <li>
      <div>
        <b>{name}</b> <span class={`chip ${chips[state]}`}>{t.states[state]}</span>
        {about && <small dir="auto">{about}</small>}
        <small>
          {time && <Time iso={time} withSeconds />} {timesSentAgain && `· ${t.sentAgain(timesSentAgain)}`}
        </small>
        {problem && <p>{mailProblemText(problem, language)}</p>}
        {error && <Technical text={error} />}
      </div>
      {orderId !== null && mailId !== undefined && mail.canSendAgain && (
        <Confirm
          title={t.repeatRequests}
          action={t.again}
          onConfirm={(run) => run('sendMailAgain', { path: { id: orderId }, body: { mailId } })}
          done={t.queued}
        >
          <p>
            <b dir="auto">{mail.subject ?? name}</b>
          </p>
          <p>{t.againHint}</p>
        </Confirm>
      )}
    </li>
  );
}
