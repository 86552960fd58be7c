/** What both two-site scenarios share. */

import { outcome } from '../../../scenario/document/authoring/lesson-parts.ts'
import { choiceParameter, type Outcome } from '../../../scenario/document/authoring/shorthand.ts'
import { FORMAT } from '../../../scenario/document/format.ts'
import { host } from '../../routing/scenarios/shared.ts'

export const ON_RESET = choiceParameter('onReset', 'When the circuit breaks', {
  description:
    'When the circuit between the gateways breaks, the proxy either fails the call or repeats it, which may execute it twice.',
  values: { fail: 'report an error', retry: 'repeat the call' },
})

export const SITES = {
  format: FORMAT,
  section: 'Wide area and future',
  from: 'S2 Future ¶2: private networks behind gateways, firewalls and protocol conversion.',
  network: { preset: 'eth10', metres: 100 },
  kernel: {
    dialect: 'v',
    options: { binding: 'checked', bulk: 'stop-and-wait', retriesMax: 8, alienRetentionMs: 30_000 },
  },
  tolerates: [
    { fault: 'lose', highestRatePercent: 5, most: 4 },
    { fault: 'duplicate' },
    { fault: 'delay' },
  ],
} as const

export const FAR_HOSTS = [
  host('G1', 'gateway', 'cable', 100),
  host('G2', 'gateway', 'site-2'),
  host('S', 'server', 'site-2', 100),
]
export const SITE_2 = { name: 'site-2', preset: 'eth10' }
export const WAN = { name: 'wan', preset: 'wan', attach: [{ host: 'G1' }, { host: 'G2' }] }

export const failures = (picture: Pick<Outcome, 'figures' | 'show'>): Outcome[] => [
  outcome('A call fails', {
    witness: { kind: 'siteCallEnded', where: { outcome: 'failed' } },
    text: 'The client gets an error, and cannot tell whether the server has executed its call.',
    ...picture,
    lesson: 'lost-reply',
  }),
]
