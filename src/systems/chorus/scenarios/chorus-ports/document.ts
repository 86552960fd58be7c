import { process } from '../../../../scenario/document/authoring/machine-parts.ts'
import { bound, is, metric, parameter } from '../../../../scenario/document/authoring/shorthand.ts'
import { scenarioDocument } from '../../../../scenario/document/document.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'
import { stage } from './stage.ts'

const group = { process: 'sites' }

export const document = scenarioDocument({
  id: 'chorus-ports',
  revision: 1,
  title: 'Ports and port groups: Chorus',
  subtitle: 'Change the server under load',
  section: 'Structure',
  minutes: 4,
  pair: 'migration',
  asks: 'Can a service move or multiply while its clients keep sending?',
  from: 'Mullender 1988, Structure; the mechanism follows the later ChorusOS documentation.',
  switches: parameters,
  effects,
  network: { preset: 'eth10', metres: 400 },
  hosts: [
    { name: 'C', role: 'workstation', label: 'client', metre: 20, processor: 'survey', buffers: 8 },
    {
      name: 'S',
      count: parameter('members'),
      role: 'server',
      label: 'actor',
      metre: 100,
      spacing: 50,
      processor: 'survey',
    },
  ],
  groups: [{ name: 'sites', number: 56 }],
  processes: [
    process('S.nucleus', 'chorus-nucleus', {
      restarts: true,
      args: {
        group,
        sites: { processes: 'nucleus' },
        client: { process: 'client' },
        ...bound('migration', 'call', 'serviceMs'),
      },
    }),
    process('S1.operator', 'chorus-operator', {
      args: { site: { process: 'nucleus' }, ...bound('addressing', 'migrateAtMs', 'removeAtMs') },
    }),
    process('C.client', 'chorus-client', {
      startMs: 3,
      args: { group, ...bound('addressing', 'call', 'messages', 'sendsPerSecond') },
    }),
  ],
  until: { quiescent: true },
  checks: ['port-in-one-actor', 'addressing-mode', 'queue-migrates', 'port-messages-handled'],
  promisedWhen: { 'queue-migrates': [is('migration', 'taken')] },
  tolerates: [
    { fault: 'lose', highestRatePercent: 10 },
    { fault: 'duplicate', highestRatePercent: 20 },
  ],
  metrics: [
    metric('requestsLost', 'Messages lost'),
    metric('deliveriesPerMessage', 'Deliveries per message'),
    metric('migrationMs', 'Migration time', 'ms'),
    metric('queueAtMove', 'Queue length at the move'),
  ],
  view: { stage },
  ...lesson,
})
