import {
  is,
  metric,
  parameter,
  referenceValue,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { scenarioDocument } from '../../../../scenario/document/document.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'
import { stage } from './stage.ts'

/** One process on each workstation, in user order. */
const everywhere = (here: string, there: string) =>
  [`U.${here}`, ...['G1', 'G2', 'G3'].map((host) => `${host}.${there}`)].map((process) => ({
    process,
  }))
const names = everywhere('names', 'own-names')
const screens = everywhere('screen', 'own-screen')
const managers = everywhere('programs', 'manager')
const server = { process: 'F.files' } as const
const group = { process: 'program-managers' } as const
const options = {
  group,
  server,
  names,
  screens,
  kilobytes: parameter('programKB'),
  afterwards: parameter('afterwards'),
} as const
/** When a 100 KB program has written its second line. */
const SECOND_LINE_MS = 474
/** A value that depends on the event; 0 unless given. */
const happening = (given: Readonly<Record<string, number>>) =>
  parameter('happens', { nothing: 0, 'guest-dies': 0, interrupt: 0, 'owner-returns': 0, ...given })
const THEORY = 'Theimer, Lantz and Cheriton 1985'

export const remoteExecution = scenarioDocument({
  id: 'remote-execution',
  revision: 3,
  title: 'Remote execution',
  subtitle: 'What a program must take along',
  section: 'Parallelism',
  minutes: 5,
  pair: 'leftBehind',
  asks: 'What has to travel with a program so that it does not notice where it runs?',
  from: 'S1: process management, memory management, transparent boundaries. S2 Communication ¶11: the run-this-process request. S2 Introduction ¶5: local or remote chosen by hand.',
  switches: parameters,
  effects,
  network: { preset: 'eth10', metres: 300 },
  kernel: { dialect: 'v', options: { binding: 'checked', guests: parameter('guests') } },
  hosts: [
    { name: 'U', role: 'workstation', metre: 30, processor: 'sun10', buffers: 32 },
    {
      name: 'G',
      role: 'workstation',
      metre: 90,
      spacing: 60,
      count: 3,
      processor: 'sun10',
      buffers: 32,
    },
    { name: 'F', role: 'file-server', metre: 280, processor: 'sun10', buffers: 32 },
  ],
  groups: [{ name: 'program-managers', number: 6 }],
  processes: [
    { name: 'screen', host: 'U', program: 'terminal', restarts: true },
    { name: 'own-screen', host: 'G', program: 'terminal', restarts: true },
    { name: 'names', host: 'U', program: 'home-names', args: { homes: names }, restarts: true },
    { name: 'own-names', host: 'G', program: 'home-names', args: { homes: names }, restarts: true },
    {
      name: 'files',
      host: 'F',
      program: 'home-files',
      args: { kilobytes: parameter('programKB'), lines: 4 },
      restarts: true,
    },
    { name: 'programs', host: 'U', program: 'execution-manager', args: options, restarts: true },
    { name: 'manager', host: 'G', program: 'execution-manager', args: options, restarts: true },
    {
      name: 'shell',
      host: 'U',
      program: 'command',
      args: {
        place: parameter('place'),
        group,
        managers,
        server,
        names,
        screens,
        leftBehind: parameter('leftBehind'),
        afterMs: 50,
      },
    },
    {
      name: 'keyboard',
      host: 'U',
      count: happening({ interrupt: 1 }),
      program: 'keyboard',
      args: { screens, afterMs: SECOND_LINE_MS },
    },
    {
      name: 'owner',
      host: 'G',
      count: happening({ 'owner-returns': 1 }),
      program: 'home-owner',
      args: { fromMs: SECOND_LINE_MS, untilMs: SECOND_LINE_MS + 200 },
    },
  ],
  interventions: [
    { timeMs: SECOND_LINE_MS, action: 'crash', target: 'G2', when: [is('happens', 'guest-dies')] },
  ],
  until: { quiescent: true },
  checks: ['user-context', 'nothing-left', 'owner-first', 'commands-finish'],
  promisedWhen: {
    'user-context': [is('leftBehind', 'nothing')],
    'nothing-left': [is('afterwards', 'cleared')],
    'owner-first': [is('guests', 'behind')],
  },
  tolerates: [{ fault: 'lose', highestRatePercent: 10 }, { fault: 'crash' }],
  phases: [
    { name: 'asked', begins: { kind: 'sendOpen', entity: 'U.shell/send1' } },
    { name: 'chosen', begins: { kind: 'hostChosen' } },
    { name: 'loading', begins: { kind: 'environmentMade' } },
    { name: 'running', begins: { kind: 'programBegun' } },
    { name: 'ended', begins: { kind: 'programExited' } },
  ],
  metrics: [
    metric('selectionMs', 'Selection time', 'ms'),
    metric('setupMs', 'Environment creation and teardown', 'ms'),
    metric('loadMs', 'Load time', 'ms'),
    metric('startMs', 'Start-up latency', 'ms'),
    metric('foreignLookups', 'Operations in the wrong environment'),
    metric('outcomeState', 'Result and lines written'),
  ],
  figures: [
    referenceValue('selectionMs', 23, 'ms', {
      category: 'test',
      source: `${THEORY}: first response to the query`,
      tag: 'M',
      note: 'The model omits the work that V’s managers did before replying. The host selection scenario counts this measurement as a prediction.',
    }),
    referenceValue('setupMs', 40, 'ms', {
      category: 'test',
      source: `${THEORY}: an environment created and destroyed`,
      tag: 'M',
      calibrated: true,
      tolerancePercent: 10,
      note: 'A parameter: 20 ms each for creation and teardown.',
    }),
    referenceValue('loadMs', 330, 'ms', {
      source: `${THEORY}: 100 KB loaded`,
      tag: 'M',
      headline: true,
      tolerancePercent: 15,
    }),
  ],
  view: { stage },
  ...lesson,
})
