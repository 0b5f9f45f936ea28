import { isClean, type BenchReport } from '../bench-report.js';
import { openingShape } from '../comparisons/opening-comparison.js';
import { rounded, type Evidence } from './evidence.js';

/** The result of the comparison `opening` that the manual shows. docs/understand/opening.json stores it. */
export interface OpeningEvidence extends Pick<Evidence, 'commit' | 'command' | 'machine'> {
  readonly units: number;
  readonly arrivalSeconds: number;
  readonly visitors: number;
  readonly requestsPerVisitor: number;
  /** CPU time of all services and servers, and of the gateway alone. */
  readonly usPerVisitor: { readonly all: number; readonly gateway: number };
  /** One line for each crowd that was tried, and a last one about what limits the result. */
  readonly remarks: readonly string[];
}

/** @throws if an audit is not clean, or if no crowd was held */
export function openingEvidenceOf(report: BenchReport, commit: string): OpeningEvidence {
  if (!isClean(report)) throw new Error('an audit is not clean, so the figures of the manual stay as they are');
  const { subjects } = report.comparisons.find(({ name }) => name === 'opening')!;
  const { extra, cpuUsPerOperation, cpuUsByProcess, remarks } = subjects.find(({ name }) => name === 'floodgate')!;
  const visitors = extra['visitors']!.median;
  if (visitors === 0) throw new Error('no crowd was held, so the figures of the manual stay as they are');
  const { cpus, model, node } = report.machine;
  return {
    commit,
    command: 'npm run bench -- --evidence --only opening',
    machine: { cpus, model, node },
    units: openingShape.units,
    arrivalSeconds: openingShape.arrivalSeconds,
    visitors,
    requestsPerVisitor: extra['requests per visitor']!.median,
    usPerVisitor: { all: cpuUsPerOperation.median, gateway: cpuUsByProcess['gateway']! },
    remarks,
  };
}

/** The generated parts of hand-written pages, by page and by the name in their markers. */
export const openingParts: Readonly<Record<string, Record<string, (evidence: OpeningEvidence) => string[]>>> = {
  'README.md': {
    opening: ({ visitors, units, arrivalSeconds }) => [
      `**${rounded(visitors)} visitors at one opening**, through TLS, with the whole platform and [its proxy](docs/operate/edge.md) on one core. They arrive within ${arrivalSeconds} seconds and buy all ${rounded(units)} units, and 99 % of all responses take less than a second.`,
    ],
  },
  'README.zh-CN.md': {
    opening: ({ visitors, units, arrivalSeconds }) => [
      `**一场开售可承载 ${rounded(visitors)} 名访客**：整个平台连同代理（TLS 和缓存）只用一个 CPU 核。访客在 ${arrivalSeconds} 秒内涌入，${rounded(units)} 件商品全部售出，99% 的请求在一秒内得到响应。`,
    ],
  },
  'docs/understand/evidence.md': {
    opening: ({ command, commit, machine, visitors, requestsPerVisitor, usPerVisitor, remarks, units }) => [
      `One run of \`${command}\` at commit \`${commit}\` (${machine.model}, Node ${machine.node}) held **${rounded(visitors)} visitors** with ${rounded(units)} units. A visitor made ${rounded(requestsPerVisitor)} requests on average, and cost ${rounded(usPerVisitor.all)} µs of CPU time, ${rounded(usPerVisitor.gateway)} of them in the gateway. These crowds were tried; the shares of a core are those of the busiest five seconds:`,
      '',
      ...remarks.slice(0, -1).map((remark) => `- ${remark}`),
      '',
      remarks.at(-1)!,
    ],
  },
  'docs/operate/capacity.md': {
    opening: ({ visitors }) => [
      `On the measured machine, one core held ${rounded(visitors)} visitors, through the proxy of one server with TLS and its cache. So 100,000 visitors need about ${Math.ceil(100_000 / (visitors * 0.6))} cores.`,
    ],
  },
};
