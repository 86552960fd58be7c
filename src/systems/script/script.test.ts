// @slow
import { describe, expect, test } from 'vitest'
import { buildLessonModel } from '../../analysis/lesson/build.ts'
import { loadDocument } from '../../scenario/document/loading/load.ts'
import { knownNames } from '../../scenario/runner/known.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { records, trial } from '../../testing/runs/trial.ts'
import { describeLesson } from './analysis/diagram.ts'

/** `a` runs on A and `b` on B. */
const documentOf = (a: unknown[], b: unknown[] = [], rest: object = {}) => ({
  hosts: [{ name: 'A' }, { name: 'B' }],
  processes: [
    { name: 'a', host: 'A', restarts: true, args: { do: a } },
    { name: 'b', host: 'B', args: { do: b } },
  ],
  ...rest,
})
const load = (...parts: Parameters<typeof documentOf>) =>
  loadDocument(documentOf(...parts), { hosts: 8 }, knownNames())

function run(...parts: Parameters<typeof documentOf>) {
  const loaded = load(...parts)
  if (!loaded.ok) throw new Error(loaded.sentence)
  const result = trial(loaded.document)
  const { trace, summary } = result
  const notes = records(trace, Kind.note).map((i) => trace.string(trace.b(i)))
  return { ...result, ...summary, notes, document: loaded.document }
}
const faults = (...all: [ms: number, action: string, target: string, amount?: number][]) => ({
  interventions: all.map(([timeMs, action, target, amount]) => ({
    timeMs,
    action,
    target,
    amount,
  })),
})

describe('messages', () => {
  const ping = [{ post: { to: 'b', message: 'PING', with: "self; v = [1.5, 'é']" } }]
  const wait = [
    {
      take: { timeoutMs: 50 },
      on: {
        PING: [{ log: '{value:message} {value:msg.v} {value:sender} {value:floor(now / 10)}' }],
      },
      timeout: [{ log: 'nothing by {value:floor(now)}' }],
    },
  ]
  test.each([
    ['arrives with its values', {}, 'PING [1.5,"é"] 1 0'],
    ['can be delayed', faults([0, 'delay', 'A.a/PING1/*', 30_000]), 'PING [1.5,"é"] 1 3'],
    ['can be lost', faults([0, 'lose', 'A.a/PING1/*']), 'nothing by 50'],
  ])('a posted message %s', (_, rest, note) => {
    expect(run(ping, wait, rest)).toMatchObject({ notes: [note], violations: [], didNotApply: [] })
  })

  test('a receive times out, and its timer stops when a request arrives', () => {
    const receive = { receive: { timeoutMs: 20 }, timeout: [{ note: 'late' }] }
    const server = [
      receive,
      { receive: { timeoutMs: 900 } },
      { reply: { value: { expr: 'msg.value * 2' } } },
    ]
    const client = [
      { sleep: { ms: 30 } },
      { send: { to: { expr: 'b' }, value: 4 }, as: 'n' },
      { log: '{value:n}' },
    ]
    const { notes, violations, simulatedNs } = run(client, server)
    expect({ notes, violations }).toEqual({ notes: ['late', '8'], violations: [] })
    expect(simulatedNs).toBeLessThan(900e6)
  })

  test('the diagram names messages, also within one machine', () => {
    const processes = ['A', 'A', 'B'].map((host, i) => ({
      name: `p${'abc'[i]}`,
      host,
      args: {
        do: i
          ? [{ take: true }]
          : [{ for: 'p', in: 'peers', do: [{ post: { to: 'p', message: 'HI', with: 'p' } }] }],
      },
    }))
    const model = buildLessonModel(run([], [], { processes }), [describeLesson])
    expect([...model.sentences.values()].filter((each) => each.includes('sends'))).toEqual([
      'A.pa sends HI(A.pb) to A.pb.',
      'A.pa sends HI(B) to B.',
    ])
  })
})

test('only what was saved survives a crash, and nothing survives into the next run', () => {
  const script = [
    { let: 'kept = kept + 1; lost = lost + 1' },
    { save: ['kept'] },
    { log: '{value:kept} {value:lost}' },
    { let: 'kept = 99' },
    { take: true },
  ]
  const { notes, document, fingerprint } = run(script, [], faults([5, 'reboot', 'A']))
  expect(notes).toEqual(['1 1', '2 1'])
  expect(trial(document).summary.fingerprint).toBe(fingerprint)
})

describe('assertions and metrics', () => {
  const pause = { sleep: { ms: 1 } }
  const counting = [
    { let: 'v = [0, 0]' },
    { repeat: { times: 3, do: [pause, { let: 'n = n + 1; v[2] = n' }] } },
  ]

  test('an invariant sees whole steps, and names the values when it becomes false', () => {
    const assertions = [
      { id: 'in-step', always: 'all(p.v[2] == p.n for p in live(a))' },
      { id: 'small', always: 'A.n < 2' },
      { id: 'reaches', eventually: 'a.n == 3' },
      { id: 'exceeds', eventually: 'a.n > 3' },
    ]
    const { violations, fingerprint, document } = run(counting, [], { assertions })
    expect(violations).toMatchObject([
      { check: 'small', says: 'Violated: A.a has n = 2.' },
      { check: 'exceeds', says: 'False when the run ends: A.a has n = 3.' },
    ])
    expect(fingerprint).toBe(run(counting).fingerprint)
    expect(loadDocument(document, { hosts: 8 }, knownNames())).toEqual({ ok: true, document })
  })

  test('a metric is taken at the end, at a condition or as an extreme', () => {
    const metrics = Object.entries({
      last: { value: 'a.v' },
      early: { value: 'a.n', when: 'a.n > 1' },
      never: { value: 'a.n', when: 'a.n > 3' },
      least: { value: '10 - a.n * (4 - a.n)', aggregate: 'min' },
      wrong: { value: '1 / b.n' },
    }).map(([name, rest]) => ({ name, label: name, ...rest }))
    expect(run(counting, [], { metrics }).metrics).toMatchObject({
      last: '[0,3]',
      early: 2,
      never: null,
      least: 6,
      wrong: 'error: division by zero (character 3)',
    })
  })
})

describe('mistakes', () => {
  const set = [{ let: 'clock = 1' }]
  test.each<[unknown[], object, string]>([
    [
      [{ let: 'x = 1 +' }],
      {},
      'args.do[0]: let has a syntax error: expected a value, found the end (character 8)',
    ],
    [
      [...set, { when: 'clok > 1', do: [] }],
      {},
      'args.do[1].when: there is no variable, parameter or process "clok"',
    ],
    [[{ log: '{value:nothing}' }], {}, 'no variable, parameter or process "nothing"'],
    [[{ let: 'self = 2' }], {}, '"self" is built in'],
    [[{ let: 'x = b.x' }], {}, 'cannot read the variables of another process (character 7)'],
    [[{ let: 'x = live(peers)' }], {}, 'use a timeout'],
    [[{ let: 'x = msg' }], {}, 'msg needs a field'],
    [[...set, { save: ['clok'] }], {}, 'reads the variable "clok", which it never sets'],
    [[{ post: { to: 'b', message: 'ping' } }], {}, 'capital letters'],
    [
      set,
      { assertions: [{ id: 'x', always: 'a.clok' }] },
      'assertions[0] "x": always: no script sets "clok"',
    ],
    [set, { assertions: [{ id: 'x', always: 'clock' }] }, 'as in p.clock'],
    [set, { assertions: [{ id: 'cable', always: '1' }] }, 'reserved or already in use'],
    [set, { metrics: [{ name: 'x', label: 'X', when: '1' }] }, 'need a value'],
  ])('%j %j is refused', (script, rest, sentence) => {
    expect(load(script, [], rest)).toMatchObject({ sentence: expect.stringContaining(sentence) })
  })

  const forever = (...body: unknown[]) => [{ while: 'true', do: body }]
  const million = (...body: unknown[]) => [{ repeat: { times: 1e6, do: body } }]
  test.each<[string, unknown[], string]>([
    [
      'a division by zero',
      [{ let: 'x = 1 / x' }],
      'A.a failed. In “x = 1 / x”: division by zero (character 7).',
    ],
    ['a missing field', [{ let: 'x = msg.time' }], 'no message with a field "time"'],
    [
      'a wrong receiver',
      [{ post: { to: '7', message: 'A' } }],
      'expected a process or a group, found the number 7',
    ],
    [
      'a message larger than a frame',
      [{ post: { to: 'b', message: 'ALL', with: 'items = range(400)' } }],
      'bytes, but a frame holds 1024',
    ],
    ['a text as a time', [{ sleep: { ms: { expr: "'long'" } } }], 'expected a number, found the'],
    ['a fraction in a request', [{ send: { to: 'b', value: { expr: '7 / 2' } } }], 'found 3.5'],
    ['an overflow', [{ send: { to: 'b', value: { expr: '5000000000' } } }], 'to 2147483647'],
    ['no numbers to draw', [{ random: { below: { expr: '0' }, as: 'x' } }], 'integer from 1'],
    ['an empty loop', forever(), 'A.a used up the run’s budget'],
    ['nested loops', million(...million()), 'A.a used up the run’s budget'],
    ['polling', forever({ take: { timeoutMs: 0 } }), 'A.a used up the run’s budget'],
    ['a costly loop', forever({ let: 'x = sum(range(1000))' }), 'more than 1,000,000 steps'],
    ['a growing list', forever({ let: 'x = [x, x]' }), 'at most 1024 items'],
  ])('%s is reported as a violation', (_, script, says) => {
    expect(run(script).violations).toMatchObject([
      { check: 'scripts-run', says: expect.stringContaining(says) },
    ])
  })

  test('a loop that waits ends at the time limit', () => {
    expect(run(forever({ sleep: { ms: 1000 } }))).toMatchObject({
      endReason: 'time',
      simulatedNs: 60e9,
      violations: [],
    })
  })
})

test('a metric reads the variable of a for', () => {
  const metrics = [{ name: 'last', label: 'Last', value: 'a.i' }]
  const loop = [{ for: 'i', in: 'range(3)', do: [{ sleep: { ms: 1 } }] }]
  expect(run(loop, [], { metrics }).metrics.last).toBe(3)
})

test('a request goes to the process that an expression stored in a variable', () => {
  const client = [{ let: 'next = b' }, { send: { to: { variable: 'next' }, value: 7 } }]
  expect(run(client, [{ receive: true }, { log: '{value:msg.value}' }]).notes).toContain('7')
})

test('a note is plain text, as in released files', () => {
  const note = '{value:not an expression}'
  expect(run([{ note }], []).notes.join()).toContain(note)
})

test('a name that is set several times is suggested once', () => {
  const script = [{ let: 'clock = 1' }, { let: 'clock = 2' }, { let: 'x = clok' }]
  expect(load(script, [], {}).sentence).toMatch(/the nearest is clock\b(?!,| and)/)
})
