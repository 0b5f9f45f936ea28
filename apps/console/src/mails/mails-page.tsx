import './mails.css';
import { buyerLanguages, languageName, type Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { may } from '../frame/may.js';
import type { Me, PageProps } from '../frame/page.js';
import { addressOf } from '../frame/place.js';
import { useAction } from '../parts/action.js';
import { useQuery } from '../parts/use-query.js';
import { ErrorMessage } from '../parts/error-message.js';
import { Input, Select } from '../parts/field.js';
import { Form, Submit } from '../parts/form.js';
import { Technical } from '../parts/technical.js';
import { useLanguage } from '../parts/values.js';
import { MailFrame } from './mail-frame.js';
import { mailKindName, mailKinds, mailProblemText, useMailTexts } from './mails-texts.js';

type Sample = Omit<Schemas['TestMailInput'], 'to'>;

const views = ['light', 'dark', 'text'] as const;

/** Each mail as the shop's buyers get it, and a form that sends it as a test. */
export default function MailsPage({ me, place }: PageProps): JSX.Element {
  const t = useMailTexts();
  const pageLanguage = useLanguage();
  const { query } = place;
  const kind = mailKinds.find((one) => one === query['kind']) ?? 'paid';
  const language = buyerLanguages().find((one) => one === query['language']) ?? pageLanguage;
  const view = views.find((one) => one === query['view']) ?? 'light';
  const saleId = query['saleId'] ?? '';
  const sample: Sample = { kind, language, ...(saleId && { saleId }) };
  const { value: mail, error, reload } = useQuery('previewMail', { query: sample });
  const { value: sales } = useQuery('listAdminSales', { query: { brief: true, limit: 100 } });
  const choose = (name: string) => (value: string) => place.go([], { [name]: value || null });
  return (
    <>
      <h1>{t.title}</h1>
      <p>
        {t.hint} {may(me, 'saveShop') && <a href={addressOf('shop')}>{t.editShop}</a>}
      </p>
      <div class="mails">
        <section class="card choices">
          <Select
            label={t.kind}
            name="kind"
            options={mailKinds.map((one) => [one, mailKindName(one, pageLanguage)])}
            value={kind}
            onChoose={choose('kind')}
          />
          <Select
            label={t.language}
            options={buyerLanguages().map((one) => [one, languageName(one)])}
            value={language}
            onChoose={choose('language')}
          />
          <Select
            label={t.sale}
            options={[['', t.sampleSale], ...(sales?.items ?? []).map(({ id, title }) => [id, title] as const)]}
            value={saleId}
            onChoose={choose('saleId')}
          />
        </section>
        <section class="card mail">
          <div class="filters">
            {views.map((one) => (
              <a key={one} href={place.link({ view: one })} aria-current={one === view || undefined}>
                {t.views[one]}
              </a>
            ))}
          </div>
          <ErrorMessage error={error} onRetry={reload} />
          {mail && <Headers {...mail} />}
          {mail && view === 'text' && <pre lang={language}>{mail.text}</pre>}
          {mail && view !== 'text' && <MailFrame html={mail.html} language={language} isDark={view === 'dark'} />}
        </section>
        <TestForm me={me} sample={sample} />
      </div>
    </>
  );
}

function Headers({ from, replyTo, subject }: Schemas['MailPreview']): JSX.Element {
  const t = useMailTexts();
  const sender = [from.name, from.address && `<${from.address}>`].filter(Boolean).join(' ');
  const rows = [
    [t.from, sender],
    [t.replyTo, replyTo],
    [t.subject, subject],
  ] as const;
  return (
    <dl>
      {rows.flatMap(([name, value]) =>
        value
          ? [
              <dt key={name}>{name}</dt>,
              <dd key={`${name} value`} dir="auto">
                {value}
              </dd>,
            ]
          : [],
      )}
    </dl>
  );
}

function TestForm({ me, sample }: { me: Me; sample: Sample }): JSX.Element {
  const t = useMailTexts();
  const language = useLanguage();
  const { run, isBusy, error } = useAction();
  const [to, setTo] = useState(me.accountId.includes('@') ? me.accountId : '');
  const [result, setResult] = useState<(Schemas['TestMail'] & { to: string }) | null>(null);
  const send = async (): Promise<void> => {
    if (isBusy) return;
    setResult(null);
    const response = await run('sendTestMail', { body: { ...sample, to } });
    if (response.ok) setResult({ ...response.value, to });
  };
  return (
    <Form class="card test-mail" onSend={send}>
      <h2>{t.test}</h2>
      <Input
        label={t.to}
        name="to"
        type="email"
        autocomplete="email"
        maxLength={254}
        required
        value={to}
        onText={setTo}
      />
      <Submit action={t.send} isBusy={isBusy} error={error} />
      {result?.isSent && (
        <p class="notice" role="status">
          {t.sent(result.to)}
        </p>
      )}
      {result && !result.isSent && (
        <div class="notice fault" role="alert">
          <p>
            {t.notSent} {mailProblemText(result.problem ?? 'error', language)}
          </p>
          {result.error && <Technical text={result.error} />}
        </div>
      )}
    </Form>
  );
}
