// @slow
// The mistakes that authors make, and what they are told.

import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, test } from 'vitest'
import { ChallengeSearch } from '../../many-runs/search/challenge-search.ts'
import { loadDocument } from '../../scenario/document/loading/load.ts'
import { scriptWarnings } from '../../scenario/document/script/script-warnings.ts'
import { library } from '../../scenario/registry/catalogue.ts'
import { TEMPLATES } from '../../testing/fixtures/templates.ts'
import { command } from '../../testing/runs/command.ts'

const folder = mkdtempSync(join(tmpdir(), 'one-machine-'))
afterAll(() => rmSync(folder, { recursive: true }))

/** `a` runs on A and `b` on B. */
const scenario = (a, b = [], rest = {}) => ({
  hosts: [{ name: 'A' }, { name: 'B' }],
  processes: [
    { name: 'a', host: 'A', args: { do: a } },
    { name: 'b', host: 'B', args: { do: b } },
  ],
  ...rest,
})
const load = (input) => loadDocument(input, { hosts: 64 })
function runFile(name, text, ...options) {
  writeFileSync(join(folder, name), text)
  return command('run', '--file', join(folder, name), ...options)
}
async function run(document, ...options) {
  const { status, out, err } = await runFile('a.json', JSON.stringify(document), ...options)
  expect(err).toBe('')
  return { status, ...JSON.parse(out) }
}
const post = (message, fields?, to = 'b') => ({ post: { to, message, with: fields } })
const take = (on?) => ({ take: { timeoutMs: 20 }, on })
const when = (condition) => ({ when: condition, do: [] })
const metric = (value) => ({ metrics: [{ name: 'm', label: 'M', value }] })

describe('an expression that cannot be evaluated', () => {
  const POSITIVE = 'all(x > 0 for x in a.items)'
  const challenge = (goal, items = '[1]', assertion: object = { eventually: POSITIVE }) =>
    scenario([{ let: `items = ${items}` }], [{ let: 'x = 1' }], {
      assertions: [{ id: 'positive', ...assertion }],
      metrics: [...metric('len(a.items)').metrics, { name: 'invariantViolations', label: 'V' }],
      challenges: [
        { id: 'c', goal: 'Break it.', budget: { faults: 1, actions: ['crash'] }, ...goal },
      ],
    })
  const CRASH = ['--challenge', 'c', '--at', '0ms:crash:A']
  const violates = { violates: ['positive'] }

  test.each([
    [violates],
    [violates, '[1]', { always: POSITIVE }],
    [{ metWhen: [{ occurs: { kind: 'violation' } }] }],
    [{ metWhen: [{ never: { kind: 'violation' } }] }],
    [{ metWhen: [{ metric: 'invariantViolations', is: '>', value: 0 }] }],
    [{ metWhen: [{ metric: 'invariantViolations', is: '=', value: 0 }] }],
    [{ metWhen: [{ metric: 'm', is: '!=', value: 1 }] }],
  ])('does not meet the goal %j', async (...parts) => {
    const result = await run(challenge(...parts), ...CRASH)
    expect(result).toMatchObject({
      status: 1,
      violations: [],
      limits: [{ limit: 'not-evaluable' }],
    })
    expect(result.challenge).toMatchObject({ met: false, goalReached: false })
    expect(result.challenge.problems.join()).toContain('The scenario has an error')
    expect(result.warnings).toEqual([
      expect.stringMatching(/^assertions "positive": .*expected a list, found the number 0/),
      expect.stringMatching(/^metrics "m": .*expected a list/),
    ])
  })

  test('does not hide a real violation later in the run', async () => {
    const document = challenge(violates, '[-1]', { always: POSITIVE })
    document.processes[0].startMs = 5
    expect(await run(document, '--challenge', 'c')).toMatchObject({
      limits: [{ limit: 'not-evaluable' }],
      challenge: { met: true },
    })
  })

  test('is no solution for Show me', () => {
    const { document } = load(challenge(violates))
    const search = new ChallengeSearch(document, document.challenges[0])
    expect(Array.from({ length: 40 }, (_, i) => search.attempt(i)).filter(Boolean)).toEqual([])
  })
})

describe('posted messages that are lost without a fault', () => {
  const counting = { while: 'true', do: [{ take: true }, { let: 'got = got + 1' }] }
  const allToAll = (count) => ({
    hosts: [{ name: 'P', count }],
    processes: [
      { name: 'a', host: 'P', args: { do: [post('HELLO', undefined, 'peers'), counting] } },
    ],
    ...metric(`${count * (count - 1)} - sum(p.got for p in a)`),
  })
  const flood = scenario(
    [{ repeat: { times: 100, do: [post('X')] } }],
    [{ sleep: { ms: 200 } }, counting],
    metric('100 - b.got'),
  )
  const multicast = {
    ...allToAll(12),
    hosts: [{ name: 'P', count: 12, buffers: 1 }],
    groups: [{ name: 'everyone', number: 1 }],
  }
  multicast.processes[0].args.do = [
    { joinGroup: { group: 'everyone' } },
    { sleep: { ms: 50 } },
    post('HELLO', undefined, 'everyone'),
    counting,
  ]
  const colliding = { ...allToAll(2), network: { options: { randomBackoff: false } } }

  test.each([
    ['full buffers', allToAll(30), /the receive buffers of P\d+.*“buffers”.*lossless/],
    ['full buffers in a group', multicast, /the receive buffers of P\d+/],
    ['a full queue', flood, /^processes "b": 36 posted .* the queue of B.b was full.*lossless/],
    ['collisions', colliding, /gave up after 16 collisions/],
  ])('to %s are counted in warnings', async (_, document, warning) => {
    const { metrics, warnings, status } = await run(document)
    const counts = warnings.map((each) => Number(/: (\d+) posted/.exec(each)[1]))
    expect(warnings).toContainEqual(expect.stringMatching(warning))
    expect([status, counts.reduce((sum, each) => sum + each)]).toEqual([0, metrics.m])
  })

  test.each([[allToAll(30)], [multicast], [flood]])(
    'all arrive on a lossless network (%#)',
    async (document) => {
      const result = await run({ ...document, network: { options: { lossless: true } } })
      expect(result).toMatchObject({ metrics: { m: 0 }, warnings: [], violations: [] })
    },
  )

  test('do not include one that a fault drops', async () => {
    const result = await run(scenario([post('X')], [take()]), '--at', '0ms:lose:*')
    expect(result).toMatchObject({ metrics: { framesLost: 1 }, warnings: [] })
  })
})

describe('likely mistakes', () => {
  const choice = (key, ...words) => ({
    key,
    label: key,
    kind: 'choice',
    default: words[0],
    values: words.map((value) => ({ value, label: value })),
  })
  const switches = [choice('mode', 'off', 'on'), choice('size', '8', '16')]
  const state = { let: "state = 'held'; x = 1" }
  const saving = [{ let: 'term = 1' }, { save: ['term'] }, { sleep: { ms: 10 } }]
  const reboot = (target) => ({ interventions: [{ timeMs: 5, action: 'reboot', target }] })
  const always = (source) => ({ assertions: [{ id: 'i', always: source }] })
  const warningsOf = async (a, b?, rest?, ...options) =>
    (await run(scenario(a, b, { switches, ...rest }), ...options)).warnings

  test.each([
    [
      '“PREPAER”, so this handler never runs; the nearest is PREPARE',
      [post('PREPARE')],
      [take({ PREPAER: [] })],
    ],
    ["“message” is never 'PNIG'", [post('PING')], [take(), when("message == 'PNIG'")]],
    [
      'No PING message has the field “rond”; the nearest is round',
      [post('PING', 'round = 1')],
      [take({ PING: [when('msg.rond')] })],
    ],
    ["“mode” is never 'of'; it is 'off' or 'on'", [when("mode == 'of'")]],
    ["“mode” is never 'of'", [when("'of' != mode")]],
    ["“mode” is never 'On'", [when("mode not in ['off', 'On']")]],
    ['“mode” is never 1', [when('mode == true')]],
    ["“size” is never '8'; it is 8 or 16", [when("size == '8'")]],
    ["“mode” is never 'of'", [state], [], always("a.x or mode == 'of'")],
    ["“state” is never 'helt'; the nearest is held", [state, when("state == 'helt'")]],
    ["“state” is never 'helt'", [state, when({ variable: 'state', is: '=', value: 'helt' })]],
    ["“state” is never 'helt'", [state], [], always("all(p.state != 'helt' for p in live(a))")],
    ["“state” is never 'helt'", [{ show: { status: 'state', bars: ['helt'] } }, state]],
    ['The script b never sets “x”', [state], [], metric('b.x')],
    ['The script b never sets “x”', [state], [], metric('B.x')],
    ['The script b never sets “x”', [state], [], always('all(p.x for p in live([b]))')],
    ['PING is posted to b, which has no “take”', [post('PING')], [{ receive: true }]],
    ['PING is posted to b', [post('PING', undefined, 'peers'), take()], [{ receive: true }]],
    ['DONE is posted to a', [post('GO')], [take({ GO: [post('DONE', undefined, 'sender')] })]],
    [
      'is sent as 0. Write { "variable": "t" }',
      [{ begin: { at: 'b', as: 't' } }, { commit: { at: 'b', transaction: 't' } }],
    ],
    [
      'Write { "expr": "2 * x" }',
      [state, { send: { to: 'b', value: '2 * x' } }],
      [{ receive: true }],
    ],
    ['-0.5 is sent as 0', [{ reply: { value: -0.5 } }]],
    ['1.5 is sent as 1', [{ abort: { at: 'b', transaction: 1.5 } }]],
    ['and not 2.5', [{ write: { at: 'b', transaction: 1, label: 'A', by: 2.5 } }]],
    ['“né” becomes “n?”', [{ allocate: { as: 's', bytes: 8, text: 'né' } }]],
    [
      'The request goes to a group that no script joins',
      [{ send: { to: 'all' } }],
      [{ receive: true }],
      { groups: [{ name: 'all', number: 1 }] },
    ],
    ['a post skips its sender', [post('TICK', undefined, 'self'), take()]],
    [
      'a group that no script joins',
      [post('X', undefined, 'all')],
      [take()],
      { groups: [{ name: 'all', number: 1 }] },
    ],
    ['goes to b, which has no “receive”', [{ send: { to: 'b' } }], [take()]],
    ['goes to b, which has no “receive”', [{ send: { to: { expr: 'B' } } }], [take()]],
    ['Add "restarts": true', saving, [], reboot('A')],
    ['Add "restarts": true', saving, [], {}, '--at', '5ms:reboot:A'],
    ['“or” gives 1 or 0', [{ let: 'v = 0 or [7]' }]],
    ['“or” gives 1 or 0', [{ let: 'v = 5; w = v or 0' }]],
    ['“and” gives 1 or 0', [post('X', "v = true and 'yes'")], [take()]],
  ])('warn: %s', async (warning, ...parts) => {
    expect(await warningsOf(...parts)).toEqual([expect.stringContaining(warning)])
  })

  test.each([
    [[when("mode == 'on' or size == 16")]],
    [
      [
        { let: 'n = 5; list = [1]; ok = n > 1 or not list' },
        when('n or list'),
        when('any(n or x for x in list)'),
      ],
    ],
    [
      [post('X', 'state = mode')],
      [take({ X: [{ let: 'seen = [msg.state]' }, when("'on' in seen")] })],
    ],
    [
      [{ send: { to: 'b', message: 'ADD' } }],
      [{ receive: true }, when("message == 'ADD' and msg.value"), { reply: {} }],
    ],
    [[state], [], metric('sum(p.x for p in processes)')],
    [saving, [], reboot('B')],
    [
      [
        { let: 'x = [0, 0]' },
        { repeat: { times: 3, do: [{ let: 'x = [x, x] + [[y, x] for y in x]' }, { exit: true }] } },
      ],
    ],
  ])('are not found in %j', async (...parts) => {
    expect(await warningsOf(...parts)).toEqual([])
  })

  test('are not found in the library, the templates and the examples', () => {
    const examples = readdirSync('e2e/fixtures').filter((name) => name.endsWith('.scenario.json'))
    for (const text of [
      ...TEMPLATES.map((each) => each.text),
      ...examples.map((name) => readFileSync(`e2e/fixtures/${name}`, 'utf8')),
    ])
      expect(scriptWarnings(load(text).document)).toEqual([])
    expect(library.flatMap((document) => scriptWarnings(document))).toEqual([])
  })

  test.each([
    [{ value: 21 }, ' 21', null],
    [{ value: -2147483648 }, ' -2147483648', null],
    [{ value: true }, ' 1', null],
    [{ value: '8' }, ' 8', null],
    [{ value: { switch: 'size' } }, ' 8', null],
    [{ value: 2.5 }, ' 2', '2.5 is sent as 2, because'],
    [{ value: '2.5' }, ' 2', '2.5 is sent as 2, because'],
    [{ value: 5_000_000_000 }, ' 705032704', '5000000000 is sent as 705032704,'],
    [{ value: { switch: 'mode' } }, ' 0', '“off” is not a number'],
    [{ value: { switch: 'mode', map: { off: 0.5, on: 1 } } }, ' 0', 'The parameter mode can give'],
    [{ value: { switch: 'half' } }, ' 1', '1.5 is sent as 1,'],
    [{ message: 'café' }, 'café 0', null],
    [{ message: 'SEVENTEEN-LETTERS' }, 'SEVENTEEN-LETTERS 0', null],
    [
      { message: 'SEVENTEEN-LETTERS', grant: { segment: 's', rights: 'read' } },
      'SEVENTEEN-LETTER 0',
      'is sent as “SEVENTEEN-LETTER”',
    ],
  ])('include a constant that does not arrive as written: %j', async (fields, arrives, warning) => {
    const half = { key: 'half', label: 'Half', kind: 'number', unit: '', default: 1 }
    const sender = [{ allocate: { as: 's', bytes: 8 } }, { send: { to: 'b', ...fields } }]
    const receiver = [
      { receive: true },
      { log: '[{value:message} {value:msg.value}]' },
      { reply: {} },
    ]
    const all = [...switches, { ...half, min: 1, max: 2, step: 0.5 }]
    expect(await run(scenario(sender, receiver, { switches: all }))).toMatchObject({
      status: 0,
      notes: [`B.b: [${arrives}]`],
      warnings: warning ? [expect.stringContaining(warning)] : [],
    })
  })

  test('leave the meaning of the file as it is', async () => {
    const script = [{ let: 'v = 0 or [7]; w = 5 or 6' }, { log: '{value:v} {value:w}' }]
    expect(await run(scenario(script))).toMatchObject({ status: 0, notes: ['A.a: 1 1'] })
  })
})

describe('a file in another format', () => {
  const YAML = 'title: Ping\nhosts:\n  - name: A\nprocesses: []\n'
  test.each([
    ['ping.scenario.yaml', YAML, 'YAML'],
    ['PING.YML', 'title: Ping\n', 'YAML'],
    ['ping.txt', `---\n${YAML}`, 'YAML'],
    ['ping.json', YAML, 'YAML'],
    ['ping.toml', 'title = "a: b"\n', 'TOML'],
    ['ping.js', 'function main() {}\n', 'a program'],
  ])('%s is refused', async (name, text, format) => {
    const { status, err } = await runFile(name, text)
    expect(status).toBe(2)
    expect(err).toContain(`This looks like ${format}; a scenario must be JSON.`)
  })

  test.each([
    ['json.yaml', JSON.stringify(scenario([]))],
    ['build.txt', 'hosts: processes\n\ttouch hosts\nprocesses:\n\t- touch processes\n'],
  ])('%s still runs', async (name, text) => {
    expect(await runFile(name, text)).toMatchObject({ status: 0, err: '' })
  })
})

test.each([
  [
    'timeMs must be a number; write 5 without quotes',
    scenario([], [], { interventions: [{ timeMs: '5', action: 'crash', target: 'A' }] }),
  ],
  ['write 2.5 without quotes', scenario([{ sleep: { ms: '2.5' } }])],
  ['write true without quotes', scenario([{ exit: 'true' }])],
  [
    'write an expression as { "expr": "30 * (self - 1)" }',
    scenario([{ sleep: { ms: '30 * (self - 1)' } }]),
  ],
  ['write an expression as { "expr": "self" }', scenario([{ repeat: { times: 'self', do: [] } }])],
  ['write { "ms": 5 }', scenario([{ sleep: 5 }])],
  ['write "true"', scenario([{ while: true, do: [] }])],
  ['put it in [ ]', scenario([{ let: 'x = 1' }, { save: 'x' }])],
  [
    'put do inside args',
    scenario([], [], { processes: [{ name: 'a', host: 'A', do: [{ log: 'x' }] }] }),
  ],
  ['put do inside repeat', scenario([{ repeat: { times: 2 }, do: [] }])],
  ['put timeoutMs inside take', scenario([{ take: true, timeoutMs: 5 }])],
  ['put on beside take', scenario([{ take: { timeoutMs: 5, on: { X: [] } } }])],
  ['put on beside take', scenario([{ take: { on: { X: [] } } }])],
  ['put as beside send', scenario([{ send: { to: 'b', as: 'x' } }])],
  ['write { "note": "…" }', scenario([{ comment: 'phase 1' }])],
  ['JSON has no comments', scenario([{ let: 'x = 1', '//': 'why' }])],
  ['write { "when": "…", "do": […]', scenario([{ if: 'true', do: [] }])],
  ['use sleep', scenario([{ wait: 5 }])],
  ['there are no slices', scenario([{ let: 'log = log[1:]' }])],
  ['there are no maps', scenario([{ let: 'x = {}' }])],
])('a refusal says: %s', (advice, document) => {
  expect(load(JSON.stringify(document)).sentence).toContain(advice)
})

test('a misspelt field is not sent into the arguments of a built-in program', () => {
  const processes = [{ name: 'a', host: 'A', program: 'server', restart: true }]
  expect(load(scenario([], [], { processes })).sentence).toMatch(/restart is not a known field$/)
})

test('the command names every missing field of a file', async () => {
  const hosts = [{ name: 'A', disk: {} }, { name: 'B' }]
  const text = JSON.stringify(scenario([{ begin: {} }], [], { hosts }))
  const { status, err } = await runFile('missing.json', text)
  expect(status).toBe(2)
  expect(err.match(/\w+(?= is missing)/g)).toEqual(['preset', 'at', 'as'])
})
