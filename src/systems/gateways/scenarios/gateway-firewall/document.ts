import { process } from '../../../../scenario/document/authoring/machine-parts.ts'
import { is, metric, parameter } from '../../../../scenario/document/authoring/shorthand.ts'
import type { ScenarioDocument } from '../../../../scenario/document/document.ts'
import { host } from '../../../routing/scenarios/shared.ts'
import { FAR_HOSTS, SITE_2, SITES, WAN } from '../shared.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'

export const gatewayFirewall: ScenarioDocument = {
  ...SITES,
  id: 'gateway-firewall',
  revision: 1,
  title: 'Gateways and firewalls',
  subtitle: 'Accidents stay in, intruders stay out',
  minutes: 4,
  pair: 'outward',
  asks: 'What may pass between a private network and the world, in either direction?',
  switches: parameters,
  effects,
  networks: [SITE_2, { ...WAN, options: { delayMs: 10 } }],
  hosts: [
    { ...host('A', 'workstation', 'cable'), label: 'client' },
    { ...host('X', 'workstation', 'cable', 30), label: 'intruder' },
    { ...host('N', 'server', 'cable', 60), label: 'local server' },
    ...FAR_HOSTS,
  ],
  processes: [
    process('A.client', 'site-client', { startMs: 10, args: { calls: 2 } }),
    process('A.local', 'site-client', { startMs: 2000, args: { service: 9 } }),
    process('X.intruder', 'site-client', {
      startMs: 250,
      args: { service: 2 },
      when: [is('intruder', 'on')],
    }),
    process('N.printer', 'site-server', { args: { first: 9 }, restarts: true }),
    process('N.storm', 'broadcast-storm', {
      startMs: 420,
      args: { perSecond: parameter('stormPerSecond'), lastsMs: parameter('stormMs') },
    }),
    process.restarting('G1.proxy', 'gateway-proxy', {
      args: { agent: { process: 'agent' }, services: 4, onReset: parameter('onReset') },
    }),
    process.restarting('G2.agent', 'gateway-agent', {
      args: { published: parameter('published'), filter: parameter('inward') },
    }),
    ...['G1', 'G2'].map((name) =>
      process.restarting(`${name}.filter`, 'learning-bridge', {
        args: { forwards: parameter('outward', { on: 'nothing', off: 'broadcasts' }) },
      }),
    ),
    process.restarting('S.server', 'site-server', {
      args: { services: 4, workMs: 50 },
    }),
  ],
  until: { quiescent: true, atMostMs: 60_000 },
  checks: [
    'no-broadcast-outside',
    'published-only',
    'at-most-once-end-to-end',
    'site-calls-finish',
  ],
  promisedWhen: {
    'no-broadcast-outside': [is('outward', 'on')],
    'published-only': [is('inward', 'on')],
    'at-most-once-end-to-end': [is('onReset', 'fail')],
  },
  metrics: [
    metric('wanBroadcasts', 'Broadcasts on the line', ''),
    metric('intrusionsDelivered', 'Outside calls to private services', ''),
    metric('wanBusyPercent', 'Line utilisation', '%'),
    metric('executions', 'Calls executed', ''),
    metric('duplicateExecutions', 'Duplicate executions', ''),
  ],
  ...lesson,
}
