// @slow
import { expect, test } from 'vitest'
import { parseFault } from '../../many-runs/search/mutants.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { spreadSeeds } from '../../testing/harness/sweep-size.ts'
import { trial } from '../../testing/runs/trial.ts'
import { judgeGroups } from '../../testing/shell/group-oracle.ts'
import { at, session, typed } from '../../testing/shell/session.ts'
import { loadLessonModel } from '../../ui/drawing/picture/load-model.ts'
import { sceneOf } from '../../ui/drawing/picture/scene.ts'
import { captionAt } from './analysis/captions.ts'

const JOIN = typed(0.1, 'group join workers P1 P2 P3')
const STOPPED = 'Stopped waiting: nobody holds a member list.'

/** What each line printed after the first. The run must come to rest without a violation. */
function outputs(actions, parameters = {}) {
  const { commands, problems } = session([JOIN, ...actions], parameters)
  expect(problems).toEqual([])
  return commands.slice(1).map(({ output }) => output.trimEnd())
}
const lines = (...texts) => outputs(texts.map((text) => typed(1, text)))
const modelOf = (actions, parameters = {}) =>
  loadLessonModel(
    trial(libraryDocument('whole-system'), {
      parameters: { tour: 'off', pool: 4, ...parameters },
      interventions: [JOIN, ...actions],
    }),
  )

test('members join, reply, leave and are killed', () =>
  expect(
    lines(
      'group join workers p3 W2',
      'group leave workers P1 P4',
      'group send -a workers hello there',
      'group members workers',
      'group members files',
      'group kill workers',
      'group send workers hello',
    ),
  ).toEqual([
    'P3 is already a member of workers\nW2 has joined workers',
    'P1 has left workers\nP4 is not a member of workers',
    ['W2', 'P2', 'P3'].map((host) => `${host} has received “hello there”\n`).join('') + STOPPED,
    'W2 P2 P3',
    'F1 F2 F3',
    'Killed at least 3 members of workers',
    'group: workers: no reply; it has no members, or the messages were lost',
  ]))

test('a join that Ctrl-C interrupts either has happened or can be repeated', () => {
  const answers = [0.11, 0.125, 0.135, 0.2].map((time) => {
    const { commands, problems } = session([
      typed(0.1, 'group join x'),
      typed(time, '^C'),
      typed(time, 'group join x; group send x hi'),
    ])
    expect(problems).toEqual([])
    return commands.at(-1).output
  })
  expect([...new Set(answers)]).toEqual([
    'W1 has joined x\nW1 has received “hi”\n',
    'W1 is already a member of x\nW1 has received “hi”\n',
  ])
})

test('a group may have the name that a user has given to a machine', () =>
  expect(
    outputs([typed(1, 'group join team P1 team'), typed(2, 'group members team; group join p2')], {
      names: 'P2:team',
    }),
  ).toEqual([
    'P1 has joined team\nteam has joined team',
    'P1 team\ngroup: p2: that is the name of a machine',
  ]))

test.each([
  [`group send workers ${'x'.repeat(25)}`, 'has 25 characters, but a message holds only 24'],
  ['group send workers café', 'only printable ASCII'],
  ['group send workers', 'usage: group send [-a] NAME TEXT'],
  ['group join workers P4 P99', 'P99: unknown host'],
  ['group join workers P4 F1', 'F1 is a file server'],
  ['group join p1', 'p1: that is the name of a machine'],
  ['group join everybody', 'up to 8 letters or digits'],
  ['group kill files', 'can only be asked'],
  ['group', 'usage: group join|leave|send|members|kill'],
  ['kill workers', 'use group kill workers'],
])('“%s” is refused, and changes no member', (line, cause) =>
  expect(lines(line, 'group members workers')).toEqual([
    expect.stringContaining(cause),
    'P1 P2 P3',
  ]),
)

test('a host that is down does not keep the others from joining, and a restart brings back no member', () =>
  expect(
    outputs([
      at(1, 'crash', 'P2'),
      typed(2, 'group join b P1 P2 P3; echo $?'),
      at(9, 'reboot', 'P2'),
      typed(10, 'group members workers'),
    ]),
  ).toEqual([
    expect.stringMatching(/^P1 has joined b\ngroup: P2 does not answer.*\nP3 has joined b\n75$/),
    'P1 P3',
  ]))

test('two names never share a group, and the limits are named', () => {
  const names = Array.from({ length: 99 }, (_, i) => `g${i}`)
  const shown = lines(
    ...names.map((name) => `group leave ${name} P1`),
    'group join other',
    ...names.slice(0, 4).map((name) => `group join ${name} P1`),
  )
  expect(shown.slice(0, 99)).toEqual(names.map((name) => `P1 is not a member of ${name}`))
  expect(shown[99]).toContain('at most 100 groups')
  expect(shown.at(-1)).toContain('a host can be in 4 groups')
})

test('ps lists a member, which kill ends and migrate leaves, and which is no load', () => {
  const [, pid] = /(\d+) +workers P2 +member/.exec(lines('ps')[0])
  expect(
    lines(
      'uptime @ P1',
      'primes 50000 @ P1 &',
      'migrate P1 P3',
      `migrate ${pid} P4`,
      `kill ${pid}`,
      'group send -a workers busy',
    ),
  ).toEqual([
    expect.stringMatching(/load 1$/),
    expect.anything(),
    'primes 50000: moved from P1 to P3',
    'migrate: member: this program cannot migrate',
    'Killed  member of workers',
    `P1 has received “busy”\nP3 has received “busy”\n${STOPPED}`,
  ])
})

test.each(['W1', 'W2'])('kill on %s takes the GROUP that ps prints for a job', (host) => {
  const start = typed(1, 'sleep 9 @ P4 | sleep 8 @ P5 &')
  const [, group] = /(\d+) +P4 +sleep/.exec(outputs([start, typed(2, 'ps')])[1])
  const [, killed, listed] = outputs([start, typed(2, `kill ${group}`, host), typed(4, 'ps')])
  expect(killed).toMatch(/^Killed {2}sleep 9.*sleep 8$/)
  expect(listed).not.toContain('sleep')
})

test('a missed multicast shows on the stage, in the caption and in the result', async () => {
  const model = await modelOf([
    typed(1, 'group send workers one'),
    at(2, 'isolate', 'P3'),
    typed(2, 'group send -a workers 22'),
  ])
  const { operations, decisions } = model.work()
  expect(operations.map(({ words, harm }) => [words, harm])).toEqual([
    ['3 joined', undefined],
    ['1 reply taken', undefined],
    ['2 replies', 'P3 missed it'],
  ])
  expect(decisions.filter(({ act }) => act === 'misses “22”')).toHaveLength(1)
  expect(captionAt(model, model.trace.length)).toMatch(
    /^P1 and P2 have received “22”, but P3 has missed it/,
  )
  const messages = model.unfolded.all.filter(({ type }) => type === 'message')
  expect([...new Set(messages.map(({ label }) => label))]).toEqual([
    'JOIN workers',
    'OK',
    'SEND one',
    'REPLY',
    'SEND 22',
  ])
  const { drawn } = stageAt(model, 3e9)
  const textOn = (host) =>
    drawn.find(({ name }) => name === host).things.find(({ thing }) => thing.state === 'Text').state
      .values[0].text
  expect(['P1', 'P2', 'P3'].map(textOn)).toEqual(['22', '22', 'one'])
})

const lastOperation = async (actions) => (await modelOf(actions)).work().operations.at(-1)

test.each([
  ['group send -a workers hello', 3e5, '2 replies (late at P2)'],
  ['group kill workers', 2e6, '2 killed (late at P2)'],
])('a paused member gets “%s” late, and is not said to miss it', async (line, amount, words) => {
  const model = await modelOf([{ ...at(1, 'pause', 'P2'), amount }, typed(1.1, line)])
  const { operations, decisions } = model.work()
  expect(operations.at(-1)).toMatchObject({ words })
  expect(decisions.filter(({ act }) => act.startsWith('misses'))).toEqual([])
  expect(captionAt(model, operations.at(-1).end + 1)).toContain('It reaches P2 only after')
})

test.each([
  ['group join workers P1 P4', /^1 joined$/],
  ['group leave workers P1 P2', /^2 have left$/],
  ['group leave workers P4', /^done/],
])('the result of “%s” counts only the changes', async (line, words) => {
  const operation = await lastOperation([typed(1, line)])
  expect(operation.words ?? operation.state).toMatch(words)
})

test('a multicast whose sender crashes is said to reach the members', async () => {
  const { result } = await lastOperation([
    typed(2, 'group send -a workers hello'),
    at(2.04, 'crash', 'W1'),
  ])
  expect(result).toBe('interrupted; still reaches P1, P2 and P3')
})

test.each([
  [
    [parseFault('0.5s:delay:*DESTROY*=3000000'), typed(0.6, 'group kill workers')],
    'group join workers P1',
    'P1 leaves workers: a delayed KILL from W1',
  ],
  [
    [parseFault('0.1s:delay:W1.group/send8/SEND.1=3000000')],
    'group leave workers P3',
    'P3 joins workers: a delayed JOIN from W1',
  ],
])('a late copy that undoes a later command is explained (%#)', async (actions, line, words) => {
  const { work, trace } = await modelOf([...actions, typed(1.5, line)])
  const { decisions } = work()
  const late = decisions.filter(({ rule }) => rule === 'obeys a delayed request')
  expect(late.map(({ host, act, reason }) => `${trace.nameOf(host)} ${act}: ${reason}`)).toEqual([
    expect.stringContaining(words),
  ])
})

test('the case of a group’s name does not matter', () =>
  expect(lines('group members WORKERS', 'group members Files', 'group join Files P1')).toEqual([
    'P1 P2 P3',
    'F1 F2 F3',
    expect.stringContaining('can only be asked'),
  ]))

function stageAt(model, time, run = {}) {
  const cursor = { time, ordinal: -1 }
  const step = { first: cursor, to: cursor, figures: ['topology'], highlight: [] }
  return sceneOf([{ model, cursor, ...run }], step, { width: 950, height: 300 })[0].sketch
}

test('the selected group or job has the outline, or else the newest', async () => {
  const model = await modelOf([typed(1, 'sleep 5 @ P4 &'), typed(2, 'group join b W2 P1')])
  const outlined = (time, run) =>
    stageAt(model, time, run).drawn.flatMap(({ text = '' }) => /^.*(?=: [WP]\d)/.exec(text) ?? [])
  expect([0.9e9, 1.9e9, 3e9].map((time) => outlined(time))).toEqual([
    ['workers'],
    ['job 1 “sleep 5 @ P4 &”'],
    ['b'],
  ])
  const selectedBar = { name: 'workers', at: model.trace.firstAt(0.9e9) }
  expect(outlined(3e9, { selectedBar })).toEqual(['workers'])
})

test('random sessions agree with the kernels, and come to rest', async () => {
  const totals = {}
  for (const seed of spreadSeeds({ tiers: 12, full: 300 })) {
    const { problems, reached } = await judgeGroups(seed)
    expect([seed, problems]).toEqual([seed, []])
    for (const [what, count] of Object.entries(reached)) totals[what] = (totals[what] ?? 0) + count
  }
  for (const [what, count] of Object.entries(totals)) expect(count, what).toBeGreaterThan(0)
}, 600_000)
