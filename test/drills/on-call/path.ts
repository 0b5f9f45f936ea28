import { expect } from '@jest/globals';
import type { Dashboard } from '../../../tools/local-platform/src/observe/dashboard.js';
import { dashboards } from '../../../tools/local-platform/src/observe/dashboards.js';
import { eventually } from '../../support/eventually.js';
import type { Alert, PrometheusClient } from '../../support/monitoring/prometheus.client.js';
import { withoutVariables } from '../../support/monitoring/promql.js';
import type { Ran, Terminal } from './terminal.js';

/** Long, because gauges are measured every 5 s, processes need seconds to restart, and the machine may be busy. */
const patience = { timeoutMs: 90_000 };

/** The expected value of a series: a number, or a minimum. */
export type Shown = number | { readonly atLeast: number };

/** The expected result of a command. */
export interface Expected {
  readonly exit?: number;
  readonly until?: string;
  /** Number of lines. `until`: a text in the output. */
  readonly lines?: number;
  /** Runs the command only once and accepts any result, because a repetition would do something else. */
  readonly once?: boolean;
}

/**
 * The steps from an alert to the end of its fault. Each method executes a step, waits for the expected result, and records it for
 * the page.
 */
export class Path {
  private readonly written: string[] = [];
  private readonly names = new Map<string, string>();

  constructor(
    private readonly prometheus: PrometheusClient,
    private readonly terminal: Terminal,
  ) {}

  /** The recorded text, with times, addresses and ids replaced. */
  get text(): string {
    return plain(
      [...this.names].reduce((text, [found, name]) => text.replaceAll(found, name), this.written.join('\n\n')),
    );
  }

  /** Replaces an id of this run by a fixed name in the page. Use names of the same length, so that columns stay aligned. */
  nameInPage(found: string, name: string): string {
    this.names.set(found, name);
    return found;
  }

  explain(words: string): void {
    this.written.push(words);
  }

  /** Waits until the alert fires, with this cause if it can have several. */
  async waitForAlert(name: string, cause?: string): Promise<void> {
    const alert = await eventually(async () => {
      const one = (await this.firing(name)).find(({ labels }) => !cause || labels['cause'] === cause);
      expect([name, one?.state]).toEqual([name, 'firing']);
      return one!;
    }, patience);
    const { labels, annotations } = alert;
    this.block('The alert:', [`[${labels['severity']}] ${name}`, annotations['summary']!, annotations['runbook']!]);
  }

  /** Waits until the series of a panel have the expected values. `where` selects series by their labels. */
  async checkPanel(
    dashboard: keyof typeof dashboards,
    title: string,
    lines: Readonly<Record<string, Shown>>,
    where: Readonly<Record<string, string>> = {},
  ): Promise<void> {
    const queries = panelOf(dashboards[dashboard]!, title);
    await eventually(async () => {
      for (const [legend, shown] of Object.entries(lines)) {
        const samples = await this.prometheus.query(withoutVariables(queries[legend]!));
        const values = samples
          .filter(({ metric }) => Object.entries(where).every(([label, value]) => metric[label] === value))
          .map(({ value }) => value);
        if (typeof shown === 'number') expect([legend, ...values]).toEqual([legend, shown]);
        else
          expect([legend, values.length, values.every((value) => value >= shown.atLeast)]).toEqual([legend, 1, true]);
      }
    }, patience);
    const named = (legend: string): string =>
      legend.replaceAll(/\{\{(\w+)\}\}/g, (_, label: string) => where[label] ?? Object.values(where)[0] ?? label);
    const requested = Object.keys(lines)
      .map((legend) => `\`${queries[legend]}\``)
      .join(', ');
    this.block(
      `Dashboard *${dashboard}*, panel "${title}" (${requested}):`,
      Object.entries(lines).map(
        ([legend, shown]) => `${named(legend)}: ${typeof shown === 'number' ? shown : `${shown.atLeast} or more`}`,
      ),
    );
  }

  /** Runs a command, and repeats it until it has the expected result. */
  async runCommand(command: string, { exit = 0, until = '', lines, once = false }: Expected = {}): Promise<Ran> {
    const ran = await eventually(async () => {
      const ran = await this.terminal.type(command);
      const lineCount = ran.out === '' ? 0 : ran.out.split('\n').length;
      if (!once)
        expect({ command, ...ran, lineCount }).toEqual({
          command,
          exit,
          out: expect.stringContaining(until),
          err: ran.err,
          lineCount: lines ?? lineCount,
        });
      return ran;
    }, patience);
    this.written.push(
      `\`\`\`sh\n${command}\n\`\`\``,
      `\`\`\`\n${ran.out === '' ? '(no output)' : ran.out}${exit === 0 ? '' : `\n(exit ${exit})`}\n\`\`\``,
    );
    return ran;
  }

  /** Waits until no alert with one of these names or causes fires. */
  async waitUntilResolved(...names: string[]): Promise<void> {
    await eventually(async () => {
      for (const name of names) expect([name, ...(await this.firing(name))]).toEqual([name]);
    }, patience);
    this.written.push(
      `Wait for Prometheus: ${names.map((name) => `\`${name}\``).join(' and ')} ${names.length === 1 ? 'has' : 'have'} resolved.`,
    );
  }

  private async firing(name: string): Promise<Alert[]> {
    return (await this.prometheus.firing()).filter(({ labels }) =>
      [labels['alertname'], labels['cause']].includes(name),
    );
  }

  private block(title: string, lines: readonly string[]): void {
    this.written.push(title, `\`\`\`\n${lines.join('\n')}\n\`\`\``);
  }
}

function panelOf({ panels }: Dashboard, title: string): Readonly<Record<string, string>> {
  const panel = panels.find((one) => one.title === title);
  if (!panel) throw new Error(`there is no panel "${title}"`);
  return panel.queries;
}

const time = '2026-11-11T20:00:00.000Z';

/** Replaces text that changes with every run. Replacements have the same length, so that columns stay aligned. */
const plain = (text: string): string =>
  text
    .replaceAll(/\b\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z/g, time)
    .replaceAll(/\b\d\d:\d\d:\d\d\.\d+/g, '00:01:10.123456')
    .replaceAll(/\bopen for [\dms. ]+s$/gm, 'open for 1m 10s')
    .replaceAll(/\b[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}\b/g, '00000000-0000-4000-8000-000000000000')
    .replaceAll(/127\.0\.0\.1:\d+/g, '127.0.0.1:PORT');
