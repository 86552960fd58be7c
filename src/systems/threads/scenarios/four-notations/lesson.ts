import { answer, answerBetween, outcome, run, step } from '../../../../document/lesson-parts.ts'
import { is, type Lesson, metricIs } from '../../../../document/shorthand.ts'

const activity = (label: string) => ({ kind: 'threadActivity', where: { label } })
const ENDED = { kind: 'parallelEnded' }
const UNDERFLOW = { kind: 'itemTaken', where: { item: 0 } }
const show = { cards: false }
const MONITOR = { figures: ['monitor', 'code'], show }
const ABORTED = { occurs: { kind: 'intervention', where: { action: 'destroy' } } } as const
const NO_FAULT = { never: { kind: 'intervention' } }
const ABORT = {
  label: 'Abort consumer 2',
  action: 'destroy',
  target: 'M.sum-consumer2',
  at: activity('take'),
} as const

export const lesson: Lesson = {
  runs: [
    run('while', 'WHILE empty DO Wait'),
    run('if', 'IF empty THEN Wait', { overrides: { waitingTest: 'if' } }),
    run('semaphores', 'Semaphores', { overrides: { notation: 'algol68' } }),
    run('rendezvous', 'Rendezvous', { overrides: { notation: 'ada' } }),
    run('fine', '8 numbers per thread', { overrides: { notation: 'implicit', grain: 8 } }),
    run('coarse', '128 numbers per thread', { overrides: { notation: 'implicit', grain: 128 } }),
  ],
  story: [
    step('problem', 'A monitor guards a buffer', {
      aliases: ['wait'],
      ...MONITOR,
      run: 'while',
      at: activity('needs lock'),
      text: 'A producer passes items to two consumers through a buffer. A **monitor** admits one thread at a time: the producer holds the lock, and consumer 2 queues for it.\n\nConsumer 1 found the buffer empty and called **Wait**, which released the lock and queued it on a **condition variable**.',
      highlight: ['Wait(nonEmpty)'],
    }),
    step('overtaken', 'Another consumer gets in first', {
      aliases: ['signal'],
      ...MONITOR,
      run: 'while',
      at: activity('take'),
      text: 'The producer has added an item and called **Signal**. That does not hand over the lock: it only moves consumer 1 to the entry queue.\n\nConsumer 2 was ahead in that queue, so it gets the lock and takes the item.',
      highlight: ['entry queue', 'Signal(nonEmpty)'],
    }),
    step('if', 'IF or WHILE?', {
      ...MONITOR,
      at: activity('consume'),
      text: 'This monitor tests with IF instead of WHILE, and consumer 2 has taken the only item.',
      highlight: ['IF empty*'],
      ask: 'if',
      suggestions: [{ label: 'Use only one consumer', set: { consumers: 1 } }],
    }),
    step.withoutButtons('recheck', 'The woken thread must test again', {
      run: 'if',
      from: activity('put'),
      at: UNDERFLOW,
      show,
      compare: {
        run: 'while',
        from: activity('put'),
        at: { kind: 'itemTaken', nth: 2 },
        place: 'below',
        highlight: ['consumer 1: take'],
      },
      text: 'With WHILE, consumer 1 finds the buffer empty, waits again, and takes the next item.\n\nUnder these **Mesa semantics**, a signal says only that the condition was once true, so Wait belongs in a loop.',
      highlight: ['underflow'],
    }),
    step.withoutButtons('semaphores', 'Semaphores count the items', {
      aliases: ['counts'],
      figure: 'code',
      show,
      at: { ms: 6 },
      text: 'The producer’s V(items) raises a count, and a consumer’s P(items) waits until it can lower it. Algol 68 calls them up and down. Likewise, slots counts the free places in the buffer.',
      ask: 'semaphores',
    }),
    step.withoutButtons('rendezvous', 'A rendezvous leaves the data to one task', {
      aliases: ['accept'],
      figures: ['code', 'sequence'],
      from: { kind: 'threadSignalled' },
      show: {
        ...show,
        lanes: ['producer 1', 'buffer task', 'consumer 1'],
        messages: ['call*', 'entry call', 'return', 'put', 'take'],
      },
      run: 'rendezvous',
      at: activity('consume'),
      text: 'In Ada, one task owns the buffer and executes every put and take itself, so it needs no lock.\n\nConsumer 1 calls first, but the task accepts take only once there is an item. The caller is blocked until this **rendezvous** ends.',
      highlight: ['call take', 'take'],
    }),
    step('implicit', 'Implicit parallelism needs coarse grains', {
      aliases: ['tree', 'grain'],
      run: 'fine',
      when: [is('notation', 'implicit')],
      at: ENDED,
      figure: 'processors',
      show,
      compare: { run: 'coarse', at: ENDED, place: 'below' },
      text: 'The fourth notation has no explicit threads: an evaluator splits a sum of 2,048 numbers by itself. Each fork costs as much as 20 additions.\n\nWith small pieces, four processors are slower than one. With large pieces, they are {metric:speedupRatio@coarse} as fast.',
      suggestions: [{ label: 'Use 1,024 numbers per thread', set: { grain: 1024 } }],
    }),
  ],
  predictions: [
    {
      id: 'if',
      run: 'if',
      question: 'Consumer 1 gets the lock next. What happens?',
      metric: 'underflows',
      choices: [
        answer('It waits for the next item', '=', 0),
        answer('It blocks and never finishes', '=', 'none'),
        answerBetween('It takes from the empty buffer', 1, 1000),
      ],
      reveal: { to: { ms: 9 }, highlight: ['buffer', 'consumer 1'] },
      because:
        'It continues after Wait without testing again, and removes an item that is not there.',
    },
    {
      id: 'semaphores',
      run: 'semaphores',
      question:
        'Two consumers wait, and neither tests again after P. How often will one find the buffer empty?',
      metric: 'underflows',
      choices: [
        answer('Never', '=', 0),
        answer('Once', '=', 1),
        answerBetween('Repeatedly', 2, 1000),
      ],
      reveal: { to: { ms: 8 }, highlight: ['consumer 2'] },
      because:
        'One V lets exactly one P through. Here it wakes consumer 1 directly, so items stays 0. Consumer 2 stays blocked until there is a second item.',
    },
  ],
  invariants: ['buffer-bounds', 'mutual-exclusion', 'threads-finish'],
  suggestions: [ABORT],
  outcomes: [
    outcome('The program never finishes', {
      when: [ABORTED, { never: ENDED }],
      witness: { kind: 'runEnd' },
      figures: ['sequence'],
      text: 'An aborted thread releases no lock and sends no signal, so any thread that depends on it waits forever.',
    }),
    outcome('No consumer is overtaken', {
      when: [
        is('notation', 'modula'),
        is('consumers', 1),
        metricIs('underflows', '=', 0),
        NO_FAULT,
      ],
      witness: { kind: 'itemTaken' },
      figures: ['sequence'],
      text: 'A single consumer always finds the item for which it was signalled, so even IF works.',
    }),
  ],
  takeaway: {
    title: 'Wait belongs in a loop',
    text: 'Under Mesa semantics, a monitor’s Signal reserves nothing, so the woken thread must test again. A semaphore counts instead, and a rendezvous leaves the data to one task.',
    picture: 'overtaken',
    today: 'Java’s wait and notify have Mesa semantics, and Go’s select resembles Ada’s.',
    sources:
      'Mullender (1988) names the four notations. Their semantics are written from memory of Modula-2+, Algol 68 and Ada. The fourth, implicit parallelism, has a step of its own when it is the chosen notation. The listings are pseudocode, and all times are illustrative.',
    omits:
      'The model omits the languages’ syntax, Hoare monitors, and rendezvous across a network.',
    next: 'pipeline',
  },
}
