import { process } from '../../../../scenario/document/authoring/machine-parts.ts'
import { bound, is, metric, parameter } from '../../../../scenario/document/authoring/shorthand.ts'
import { scenarioDocument } from '../../../../scenario/document/document.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'

const RECHECKS = [is('waitingTest', 'while')]

export const document = scenarioDocument({
  id: 'four-notations',
  revision: 3,
  title: 'Rendezvous, monitors and semaphores',
  subtitle: 'Notations for parallelism',
  section: 'Parallelism',
  minutes: 6,
  pair: 'waitingTest',
  asks: 'How does a language let parallel threads share a buffer safely?',
  from: 'Mullender 1988, Parallelism: Ada, Modula-2+, Algol 68 and implicit parallelism.',
  switches: parameters,
  effects,
  network: { preset: 'eth10', metres: 100 },
  hosts: [
    {
      name: 'M',
      role: 'server',
      label: 'multiprocessor',
      metre: 50,
      processor: 'survey',
      processors: parameter('processors'),
      options: { timeSliceMs: 10, threadSwitchMicros: 20 },
    },
  ],
  processes: [
    process('M.sum', 'parallel-sum', {
      restarts: true,
      args: bound(
        'notation',
        'waitingTest',
        'capacity',
        'producers',
        'consumers',
        'items',
        'staggerMs',
        'grain',
      ),
    }),
  ],
  until: { quiescent: true },
  checks: ['buffer-bounds', 'mutual-exclusion', 'sequential-result', 'threads-finish'],
  promisedWhen: {
    'buffer-bounds': RECHECKS,
    'sequential-result': RECHECKS,
    'threads-finish': RECHECKS,
  },
  tolerates: [{ fault: 'reboot' }],
  metrics: [
    metric('underflows', 'Takes from an empty buffer'),
    metric('contextSwitches', 'Context switches'),
    metric('waitMs', 'Total waiting time', 'ms'),
    metric('bufferUsers', 'Threads that touch the buffer'),
    metric('speedupRatio', 'Speedup (implicit)'),
    {
      name: 'grainAtBreakEven',
      kind: 'sweep',
      label: 'Smallest grain with a speedup',
      finds: {
        switch: 'grain',
        metric: 'speedupRatio',
        above: 1,
        overrides: { notation: 'implicit' },
      },
    },
  ],
  ...lesson,
})
