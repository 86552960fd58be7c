import { process } from '../../../../scenario/document/authoring/machine-parts.ts'
import { is, metric, parameter } from '../../../../scenario/document/authoring/shorthand.ts'
import type { ScenarioDocument } from '../../../../scenario/document/document.ts'
import { host } from '../../../routing/scenarios/shared.ts'
import { FAR_HOSTS, SITE_2, SITES, WAN } from '../shared.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'
import { stage } from './stage.ts'

const TRUNK = { windowPackets: parameter('windowPackets'), delayMs: parameter('wanDelayMs') }
const CONVERTING = { restarts: true, when: [is('gateway', 'convert')] }

export const protocolConversion: ScenarioDocument = {
  ...SITES,
  id: 'protocol-conversion',
  revision: 1,
  title: 'Protocol conversion',
  subtitle: 'One protocol for the site, another for the distance',
  minutes: 5,
  pair: 'gateway',
  asks: 'Can a protocol that is fast on a local network be used across a continent?',
  switches: parameters,
  effects,
  networks: [
    SITE_2,
    { ...WAN, options: { delayMs: parameter('wanDelayMs'), kbps: parameter('wanKbps') } },
  ],
  hosts: [{ ...host('A', 'workstation', 'cable'), label: 'client' }, ...FAR_HOSTS],
  processes: [
    process('A.client', 'site-client', {
      startMs: 10,
      args: { fileKB: parameter('fileKB') },
    }),
    {
      ...CONVERTING,
      name: 'proxy',
      host: 'G1',
      program: 'gateway-proxy',
      args: { ...TRUNK, agent: { process: 'agent' }, onReset: parameter('onReset') },
    },
    {
      ...CONVERTING,
      name: 'agent',
      host: 'G2',
      program: 'gateway-agent',
      args: { ...TRUNK, published: 1 },
    },
    ...['G1', 'G2'].map((name) =>
      process(`${name}.bridge`, 'learning-bridge', {
        restarts: true,
        when: [is('gateway', 'bridge')],
      }),
    ),
    process.restarting('S.server', 'site-server'),
  ],
  interventions: [{ timeMs: 200, action: 'reboot', target: 'G2', when: [is('failure', 'reboot')] }],
  until: { quiescent: true, atMostMs: 600_000 },
  checks: [
    'at-most-once-end-to-end',
    'remote-file-intact',
    'rate-within-window',
    'site-calls-finish',
  ],
  promisedWhen: { 'at-most-once-end-to-end': [is('onReset', 'fail')] },
  metrics: [
    metric('transferMs', 'Time for the whole call', 'ms'),
    metric('wanBusyPercent', 'Line utilisation', '%'),
    metric('retransmissions', 'Retransmissions and probes', ''),
    metric('executions', 'Executions', ''),
    metric('duplicateExecutions', 'Duplicate executions', ''),
  ],
  view: { stage },
  ...lesson,
}
