import { process } from '../../../../scenario/document/authoring/machine-parts.ts'
import { atLeast, bound, is, metric } from '../../../../scenario/document/authoring/shorthand.ts'
import { scenarioDocument } from '../../../../scenario/document/document.ts'
import { oneWay } from '../../../../simulation/trace/one-way.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'
import { byHand } from './sandbox.ts'
import { stage } from './stage.ts'

const GET_PORT = 0x5ec2e7a11ce5
const user = { ...bound('transfer', 'byHand'), server: { process: 'server' } }
const recipient = { restarts: true, restartsWhen: [is('byHand', 'on')] }
const machine = { role: 'workstation', processor: 'amoeba-rpc' }

export const forgedCapability = scenarioDocument({
  id: 'forged-capability',
  revision: 1,
  title: 'Capabilities: Amoeba',
  subtitle: 'Keys without a guard',
  section: 'Structure',
  minutes: 5,
  pair: 'checkField',
  asks: 'If users hold their own access rights, what stops a forged right or a false server?',
  from: 'Mullender and Tanenbaum 1986; the Amoeba 5.3 sources.',
  switches: parameters,
  effects,
  byHand,
  network: { preset: 'eth10', metres: 500 },
  kernel: { dialect: 'amoeba', options: bound('fBox') },
  hosts: [
    { ...machine, name: 'A', metre: 50 },
    // A slower machine, so that Mallory can win the race to answer a LOCATE.
    { ...machine, name: 'S', role: 'server', processor: 'amoeba', metre: 180 },
    { ...machine, name: 'B', metre: 320 },

    { ...machine, name: 'Mallory', metre: 450 },
  ],
  processes: [
    process('S.server', 'capability-server', {
      restarts: true,
      args: { getPort: GET_PORT, ...bound('transfer', 'checkField', 'checkBits', 'byHand') },
    }),
    process('B.friend', 'capability-friend', {
      ...recipient,
      args: { ...user, ...bound('reads') },
    }),
    process('Mallory.intruder', 'capability-intruder', {
      ...recipient,
      args: { ...user, ...bound('attack') },
    }),
    process('A.owner', 'capability-owner', {
      startMs: 1,
      args: {
        ...user,
        putPort: oneWay(GET_PORT),
        friend: { process: 'friend' },
        intruder: { process: 'intruder' },
      },
    }),
  ],
  until: { quiescent: true },
  checks: ['rights-shrink', 'port-matches', 'rpc-returns'],
  promisedWhen: {
    'rights-shrink': [is('checkField', 'on'), atLeast('checkBits', 24)],
    'port-matches': [is('fBox', 'on')],
  },
  tolerates: [
    { fault: 'lose', highestRatePercent: 20 },
    { fault: 'duplicate', highestRatePercent: 20 },
    { fault: 'reboot' },
  ],
  metrics: [
    metric('forgeriesAccepted', 'Forgeries accepted', ''),
    metric('requestsStolen', 'Requests that reach Mallory', ''),
    metric('guessesNeeded', 'Attempts until a forgery succeeds', ''),
    metric('operationsRefused', 'Operations refused', ''),
  ],
  view: { stage },
  ...lesson,
})
