import { createHmac } from 'node:crypto';
import type { IncomingHttpHeaders, IncomingMessage, ServerResponse } from 'node:http';
import { LocalServer } from './local-server.js';

/** The chat product whose robot is imitated. */
export type FakeKind = 'wecom' | 'feishu' | 'dingtalk' | 'slack' | 'webhook';

/** A message: its text as a group would see it, and its body as it was sent. */
export interface HeardByRobot {
  text: string;
  body: any;
}

interface Request {
  url: URL;
  headers: IncomingHttpHeaders;
  text: string;
  body: any;
}

interface Manners {
  /** [messages, milliseconds]. Beyond a limit the robot answers `tooMany`. */
  limits: readonly (readonly [number, number])[];
  bytesMax: number;
  tooMany: readonly [status: number, body: string, headers?: Record<string, string>];
  /** The robot's error for a bad request; null if the request is good. */
  error: (request: Request, secret: string, nowMs: number) => string | null;
  read: (body: any) => string;
  taken: string;
}

const hmac = (key: string, text: string, encoding: 'base64' | 'hex' = 'base64'): string =>
  createHmac('sha256', key).update(text).digest(encoding);
const lines = (content: any[][]): string =>
  content.map((row) => row.map((element) => element.text).join('')).join('\n');

/** A Slack message has a text, or attachments with texts of their own. */
const slackText = ({ text, attachments = [] }: any): string =>
  [text, ...attachments.flatMap((one: any) => [one.title, one.text, one.footer])]
    .filter((part) => typeof part === 'string')
    .map((part) => part.trim())
    .join('\n');

/** How the robot of each product behaves according to its documentation: formats, limits and errors. */
const manners: Record<FakeKind, Manners> = {
  wecom: {
    limits: [[20, 60_000]],
    bytesMax: 2_048,
    tooMany: [200, '{"errcode":45009,"errmsg":"api freq out of limit"}'],
    error: ({ body, text }) =>
      body.msgtype !== 'text' || typeof body.text?.content !== 'string'
        ? '{"errcode":40008,"errmsg":"invalid message type"}'
        : Buffer.byteLength(body.text.content) > 2_048
          ? '{"errcode":40058,"errmsg":"text exceed max length 2048"}'
          : text === ''
            ? '{"errcode":44004,"errmsg":"content is empty"}'
            : null,
    read: (body) => body.text.content,
    taken: '{"errcode":0,"errmsg":"ok"}',
  },
  feishu: {
    limits: [
      [100, 60_000],
      [5, 1_000],
    ],
    bytesMax: 20_480,
    tooMany: [200, '{"code":11232,"msg":"frequency limited","data":{}}'],
    error: ({ body }, secret, nowMs) =>
      body.sign !== hmac(`${body.timestamp}\n${secret}`, '') || Math.abs(nowMs / 1000 - Number(body.timestamp)) > 3_600
        ? '{"code":19021,"msg":"sign match fail or timestamp is not within one hour from current time","data":{}}'
        : body.msg_type !== 'post' || !Array.isArray(body.content?.post?.zh_cn?.content)
          ? '{"code":9499,"msg":"Bad Request","data":{}}'
          : null,
    read: ({
      content: {
        post: { zh_cn: post },
      },
    }) => `${post.title}\n${lines(post.content)}`,
    taken: '{"StatusCode":0,"StatusMessage":"success","code":0,"data":{},"msg":"success"}',
  },
  dingtalk: {
    limits: [[20, 60_000]],
    bytesMax: 20_000,
    tooMany: [200, '{"errcode":130101,"errmsg":"send too fast, exceed 20 times per minute"}'],
    error: ({ url, body }, secret, nowMs) => {
      const timestamp = url.searchParams.get('timestamp') ?? '';
      if (
        url.searchParams.get('sign') !== hmac(secret, `${timestamp}\n${secret}`) ||
        Math.abs(nowMs - Number(timestamp)) > 3_600_000
      )
        return '{"errcode":310000,"errmsg":"sign not match"}';
      return body.msgtype === 'text' && body.at?.isAtAll === false
        ? null
        : '{"errcode":40035,"errmsg":"invalid parameter"}';
    },
    read: (body) => body.text.content,
    taken: '{"errcode":0,"errmsg":"ok"}',
  },
  slack: {
    limits: [[1, 1_000]],
    bytesMax: 40_000,
    tooMany: [429, 'rate_limited', { 'retry-after': '1' }],
    error: ({ body }) => (slackText(body) !== '' && !/<[@!#]/.test(slackText(body)) ? null : 'invalid_payload'),
    read: (body) => slackText(body).replaceAll('&lt;', '<').replaceAll('&gt;', '>').replaceAll('&amp;', '&'),
    taken: 'ok',
  },
  webhook: {
    limits: [[60, 60_000]],
    bytesMax: 65_536,
    tooMany: [429, '', { 'retry-after': '60' }],
    error: ({ headers, text }, secret, nowMs) => {
      const [, time = '', digest = ''] = /^t=(\d+),v1=([0-9a-f]{64})$/.exec(String(headers['x-signature'])) ?? [];
      return digest === hmac(secret, `${time}.${text}`, 'hex') && Math.abs(nowMs / 1000 - Number(time)) < 300
        ? null
        : 'bad signature';
    },
    read: ({ title, lines: rows, link }) => [title, ...rows, ...(link === null ? [] : [link])].join('\n'),
    taken: '',
  },
};

/** A local HTTP server that imitates the chat robot of one product, with its formats and limits. */
export class FakeRobot extends LocalServer {
  readonly heard: HeardByRobot[] = [];
  /** Requests beyond a limit. */
  tooMany = 0;
  /** If set, the response to every request; the robot then accepts nothing. */
  broken: { status: number; body: string } | null = null;
  /** The robot answers only when this has resolved. The message is in `heard` before. */
  responding: Promise<void> = Promise.resolve();
  /** Moves the clock for the limits forward. Signatures are checked with the real time. */
  aheadMs = 0;
  private readonly times: number[] = [];

  private constructor(
    private readonly kind: FakeKind,
    readonly secret: string,
  ) {
    super();
  }

  static start(kind: FakeKind, secret = 'SEC-q7Hk2ZpX9vLw4NbT8sRd'): Promise<FakeRobot> {
    return new FakeRobot(kind, secret).listen();
  }

  get url(): string {
    return `${this.origin}/robot?key=the-key`;
  }

  get texts(): string[] {
    return this.heard.map(({ text }) => text);
  }

  protected async serve(request: IncomingMessage, sent: Buffer, response: ServerResponse): Promise<void> {
    const url = new URL(request.url ?? '/', 'http://robot');
    const [status, body, headers = {}] = this.respond(url, request.headers, sent.toString('utf8'));
    await this.responding;
    response.writeHead(status, headers).end(body);
  }

  private respond(
    url: URL,
    headers: IncomingHttpHeaders,
    text: string,
  ): readonly [number, string, Record<string, string>?] {
    const { limits, bytesMax, tooMany, error, read, taken } = manners[this.kind];
    if (this.broken) return [this.broken.status, this.broken.body];
    const nowMs = Date.now() + this.aheadMs;
    this.times.push(nowMs);
    if (limits.some(([messages, withinMs]) => this.times.filter((at) => at > nowMs - withinMs).length > messages)) {
      this.tooMany++;
      return tooMany;
    }
    if (url.searchParams.get('key') !== 'the-key') return [200, '{"errcode":93000,"errmsg":"invalid webhook url"}'];
    if (Buffer.byteLength(text) > bytesMax + 500) return [413, 'too long'];
    const body = JSON.parse(text) as unknown;
    const wrong = error({ url, headers, text, body }, this.secret, Date.now());
    if (wrong !== null) return [this.kind === 'slack' || this.kind === 'webhook' ? 400 : 200, wrong];
    this.heard.push({ text: read(body), body });
    return [200, taken];
  }
}
