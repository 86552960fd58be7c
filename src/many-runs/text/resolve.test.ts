// @slow
import { expect, test } from 'vitest'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { formatIntervention } from '../../sharing/links/interventions.ts'
import { resolvedText } from '../../testing/runs/resolved-text.ts'
import { completeText } from './completions.ts'
import { TextMemory } from './memory.ts'

async function run(system, ...lines) {
  const { runs, problems } = await resolvedText([`system ${system}`, ...lines].join('\n'))
  expect(problems).toEqual([])
  return { ...runs[0], words: runs[0].results.map(({ words }) => words) }
}

/** The interventions without their times. */
const actionsOf = ({ inputs, lines }) =>
  lines.flatMap(({ made }) =>
    made.map((i) => formatIntervention(inputs.interventions[i]).replace(/^.*?:/, '')),
  )

test('lines work as people type them', async () => {
  const lines = {
    'restart F1': 'reboot:F1',
    'isolate p2 and P3': 'isolate:P2,P3',
    'heal the partition': 'heal:cable',
    '1 sec W1 ls': 'type:alice:ls',
    'Alice: ls': 'type:alice:ls',
    'W2 $ echo “a  b” ‘c’ it’s –n': `type:W2:echo "a  b" 'c' it’s -n`,
    'W1 Crash F1': 'crash:F1:alice',
    'W1 isolate P2': 'isolate:P2:alice',
    'tear F1/disk': 'tear:F1/disk',
    'fail F2’s disk': 'wreck:F2/disk',
    'decay F1 block 3': 'decay:F1/disk=3',
    'slow P1 down to 10 %': 'slow:P1=10',
    'cut the cable at 250 m': 'cut:cable=250',
  }
  const values = 'set Names=W1:alice, pool=4, fileServers = 2'
  expect(actionsOf(await run('whole-system', values, ...Object.keys(lines)))).toEqual(
    Object.values(lines),
  )
})

test('a protocol has faults of its own', async () => {
  const lines = {
    'pause S1 before it sends for 5 ms': 'stall:S1/*=5000',
    'timeout S1': 'fire:S1/timeout',
    'break S1 to S2': 'disconnect:S1@S2',
    'repair S1 and S2': 'reconnect:S1,S2',
    'drift S1 by −10 %': 'drift:S1=-100000',
    'jump S1 by -5 ms': 'jump:S1=-5000',
  }
  const found = await run('raft-election', ...Object.keys(lines))
  expect([actionsOf(found), found.run.summary.didNotApply]).toEqual([Object.values(lines), []])
})

test('a text without a system line has the lesson’s values, and its lines stay as they are typed', async () => {
  const text =
    'set pool=2\n200 W1 echo “a” # mine\n300 ms crash F1 # why\n400ms:reboot:F1\n0.5 s slow P2=10\n0.6 s lose W1.shell/send3'
  const [{ inputs }] = (await resolvedText(text)).runs
  expect(inputs.parameters).toEqual({ pool: 2 })
  expect(inputs.interventions.map(formatIntervention)).toEqual([
    '0ns:type:W1:',
    '200ms:type:W1:echo “a”',
    '300ms:crash:F1',
    '400ms:reboot:F1',
    '500ms:slow:P2=10',
    '600ms:lose:W1.shell/send3',
  ])
  const present = { ...inputs, interventions: inputs.interventions.slice(1) }
  expect((await resolvedText(text.replace(/.*/, ''), { present })).runs[0].inputs).toEqual(present)
})

test('a timed line acts at its instant, wherever it stands', async () => {
  const { words, lines } = await run(
    'lost-reply',
    'A add 5',
    'A get',
    '1 ms crash S',
    '2 ms restart S',
    '900 ms A add 1',
  )
  expect(lines.slice(2).map(({ ns }) => ns)).toEqual([1e6, 2e6, 900e6])
  expect(words).toEqual(['105', '105', 'done', 'done', '106'])
  // The first request is sent again after 100 ms, and only then is the run at rest.
  expect(lines[1].ns).toBeGreaterThan(100e6)
  expect(lines[1].ns).toBeLessThan(900e6)
})

test('the lines that count from a timed one go into the past with it', async () => {
  const { words, lines } = await run(
    'lost-reply',
    'wait 50 ms',
    'A add 5',
    'A get',
    '1 ms A add 1',
    'drop REPLY',
  )
  expect(lines[4].ns).toBeLessThan(10e6)
  expect(lines[2].ns).toBeGreaterThan(100e6)
  expect(words.slice(2)).toEqual(['106', '101', 'lost'])
})

test('a line that does not occur does not wait for a later timed one', async () => {
  const lines = ['A add 5', 'release', 'drop ADD', 'meanwhile crash A']
  const [plain, timed] = [
    await run('lost-reply', ...lines, 'restart A'),
    await run('lost-reply', ...lines, 'restart A', '5 ms heal'),
  ]
  expect(timed.lines.slice(0, 5)).toEqual(plain.lines)
})

test('a fault on the arrow of a transfer strikes its first frame', async () => {
  const found = await run('process-migration', 'Old migrate New', 'drop the second PAGES')
  expect([actionsOf(found)[1], found.words[1]]).toEqual(['lose:New.room/send1/DATA.9', 'lost'])
})

test.each([
  ['pre-copy', []],
  ['freeze-and-copy', []],
  ['freeze-and-copy', ['wait until Old freezes the program', 'C call']],
])('a line waits until %s has copied the program, after %j', async (method, more) => {
  const lines = [
    `set method=${method} addressSpaceKB=512`,
    'Old migrate New',
    ...more,
    'crash Old',
    'C call',
  ]
  const { words } = await run('process-migration', ...lines)
  expect([words[0], words.at(-1)]).toEqual(['moves to New', more.length > 0 ? '2' : '1'])
})

test.each([
  ['C call\ndrop ADD to Old\nOld migrate New'],
  ['Old migrate New\nwait until Old freezes the program\nC call\ndrop ADD'],
])('a dropped request is lost where its program is before it migrates: %j', async (lines) => {
  const found = await run('process-migration', lines)
  const { arrivals } = found.run.model.unfolded.all.find(({ label }) => label === 'ADD')
  expect(arrivals).toMatchObject([{ to: { name: 'Old' }, lost: 'lost' }])
})

test('waits count from the line above, and the last chooses the final picture', async () => {
  const { lines, endNs, words } = await run('lost-reply', 'A add 5', 'wait 1 ms', 'wait 1 ms')
  expect([endNs, words[0]]).toEqual([lines[0].ns + 2e6, expect.not.stringMatching(/105/)])
})

test('each fault strikes a message that has not been struck', async () => {
  const found = await run('lost-reply', 'A add 5', 'drop reply', 'drop Reply to a')
  expect(actionsOf(found).slice(1)).toEqual(
    [1, 2].map((n) => `lose:A.client-user/send1/REPLY.${n}`),
  )
})

test('after a line that does not occur, the next starts at rest', async () => {
  const { results, lines } = await run(
    'lost-reply',
    'A add 5',
    'wait until S exectues',
    'A get',
    'drop the second REPLY',
    'release',
  )
  expect(results.map(({ note }) => note)).toEqual([
    undefined,
    expect.stringMatching(/“S receives ADD 5.* the nearest is executes\.$/),
    undefined,
    'After the line above, “REPLY” occurs only once.',
    'No message is held.',
  ])
  expect(lines[2].ns).toBe((await run('lost-reply', 'A add 5', 'A get')).lines[1].ns)
})

test.each([1, 2, 4, 6])(
  'a line waits until gossip has spread the write above it, with seed %i',
  async (seed) => {
    for (const before of [[], ['jump A 500 ms']]) {
      const lines = [`set merge=lww seed=${seed}`, ...before, 'A add milk']
      expect((await run('eventual-consistency', ...lines, 'B read')).words.at(-1)).toBe('milk')
    }
    const { words } = await run(
      'eventual-consistency',
      `set merge=lww seed=${seed}`,
      'A add milk',
      'B add eggs',
      'C read',
    )
    expect(words.at(-1)).toBe('milk, eggs')
  },
)

test.each(['wait until S executes', 'drop ADD'])(
  '“%s” says that it happened before the line above',
  async (line) => {
    const { results } = await run('lost-reply', 'A add 5', 'wait until A receives REPLY', line)
    expect(results[2]).toMatchObject({
      words: 'happened earlier',
      note: expect.stringMatching(/^“.*” happened before the line above, at [\d.]+\s.s\. No /),
    })
  },
)

test('a partition may name both sides', async () => {
  const lines = ['partition C1 S1 | C2 V S2 S3', 'isolate {C1, S1} from {C2, V, S2, S3}']
  expect(actionsOf(await run('primary-backup', ...lines))).toEqual([
    'isolate:C1,S1',
    'isolate:C1,S1',
  ])
})

test.each([
  ['paxos', 'isolate A1; isolate A2; heal A1', ['heal:A1', 'isolate:A2']],
  ['paxos', 'isolate A1 A2 A3; heal a1 and A3', ['heal:A1', 'isolate:A2']],
  ['paxos', 'isolate A1; isolate A2; heal A1; meanwhile heal A2', ['heal:A2']],
  ['paxos', '9 ms isolate A3; 1 ms isolate A1 A2; 5 ms heal A1', ['heal:A1', 'isolate:A2']],
  ['paxos', 'isolate A1; heal A2', []],
  ['whole-system', 'cut the cable at 250 m; isolate P1; heal P1', ['heal:P1', 'cut:cable=250']],
])('in %s, the last line of “%s” heals only what it names', async (system, text, actions) => {
  const { inputs, lines, words } = await run(system, ...text.split('; '))
  expect(actionsOf({ inputs, lines: lines.slice(-1) })).toEqual(actions)
  expect(words.at(-1)).toBe(actions.length > 0 ? 'done' : 'no effect')
})

test('the events that are offered read as English, and each has its own instant', async () => {
  const lines = ['C begin T', 'C write T a 1', 'C commit T']
  const text = ['system two-phase-commit', ...lines, 'wait until '].join('\n')
  const { options } = await completeText(libraryDocument('two-phase-commit'), text, text.length)
  const events = [
    'P1 begins “in doubt”',
    'P1 writes to disk',
    'P1 writes to disk for the second time',
  ]
  expect(options.map(({ label }) => label)).toEqual(expect.arrayContaining(events))
  const instantOf = async (event) =>
    (await run('two-phase-commit', ...lines, `wait until ${event}`)).lines[3].ns
  const second = await instantOf(events[2])
  expect(second).toBeGreaterThan(await instantOf(events[1]))
  expect(second).toBe(await instantOf('the second P1 writes disk'))
})

test('a former label matches where today’s does not', async () => {
  const strike = async (label) =>
    actionsOf(
      await run(
        'whole-system',
        'W1 echo 1 > a',
        'wait until F1 sends YES',
        'meanwhile crash W1',
        `drop ${label}`,
      ),
    )
  const today = await strike('DECISION?')
  expect([today.length, await strike('INQUIRE')]).toEqual([3, today])
})

test('among other users, a line waits for the author’s prompt', async () => {
  const { lines, results, inputs, endNs } = await run(
    'whole-system',
    'set otherUsers=brief workstations=2',
    'W1 sleep 2',
    'W1 ls',
  )
  expect(lines[1].ns / 1e9).toBeCloseTo(2.1, 0)
  expect(results.map(({ state, note }) => [state, note]).at(-1)).toEqual(['done', undefined])
  expect(inputs.horizonNs).toBeGreaterThan(endNs)
})

test.each([
  ['lost-reply', 'meanwile A get', /the nearest is meanwhile/],
  ['lost-reply', 'crash X', /no machine “X”; the machines are A S/],
  ['lost-reply', 'crash S after REPLY', /Instead of “after”, .*“wait until /],
  ['lost-reply', 'when S executes crash S', /Instead of “when”/],
  ['lost-reply', 'delay REPLY by 5 ms once S executes', /Instead of “once”/],
  ['lost-reply', 'resume S', /the machines are A S, and the faults are drop, .* pause, isolate/],
  ['eventual-consistency', 'skew A 5 ms', /the faults are .* drift, jump and timeout\.$/],
  ['primary-backup', 'partition C1 S1 | S2', /“isolate C1 S1” separates/],
  ['lost-reply', 'A add five', /must be a whole number/],
  ['lost-reply', 'S crashes', /“crash” comes first/],
  ['lost-reply', 'set duplicateTabel=off', /the nearest is duplicateTable/],
  ['lost-reply', 'compare duplicateTable=kpt', /the nearest is kept/],
  ['lost-reply', 'set byHand=off', /byHand stays on/],
  ['lost-reply', 'kill S.nothing', /names no process/],
  ['lost-reply', 'timeout S', /Only a Python protocol/],
  ['lost-reply', '1. A get', /remove the number/],
  ['stable-storage', 'tear S', /S\/disk1 or S\/disk2/],
  ['whole-system', 'P1 ls', /no terminal on P1/],
  ['whole-system', `W1 echo ${'a'.repeat(200)}`, /at most 200 characters/],
])('in %s, “%s” is refused with its line', async (system, line, cause) => {
  const { problems } = await resolvedText(`system ${system}\n\n${line}`)
  expect(problems).toEqual([expect.stringMatching(/^Line 3: /)])
  expect(problems[0]).toMatch(cause)
})

test.each([
  ['lost-reply', 'A get\n'.repeat(201), /^Line 202: .* at most 200 operations/],
  ['whole-system', 'W1 ls\n'.repeat(500), /^Line 501: .* at most 499 lines/],
  ['raft-election', 'heal\nwait 10 s\nwait 10 s', /^Line 4: .* too late/],
  ['eventual-consistency', 'heal\n50 min heal', /^Line 3: .* too late/],
  ['store-and-forward', 'wait 5 h', /^Line 2: .* too late, .* after 1400\ss/],
])(
  'a text past a limit of %s is refused before any line is simulated',
  async (system, lines, cause) => {
    let simulations = 0
    const beforeRun = () => void simulations++
    const { problems } = await resolvedText(`system ${system}\n${lines}`, { beforeRun })
    expect([problems, simulations]).toEqual([[expect.stringMatching(cause)], 1])
  },
)

test.each([[[]], [['wait 3 s', 'release']]])(
  'a held routing update keeps its arrow, although it changes no route',
  async (more) => {
    const found = await run('store-and-forward', 'crash G1', 'hold ROUTES', ...more)
    const { trace, unfolded } = found.run.model
    const { target } = found.inputs.interventions[1]
    const arrow = unfolded.all.find(({ entity }) => trace.nameOf(entity) === target)
    expect(arrow?.label).toMatch(/^ROUTES\(/)
  },
)

test('an edit of the last line costs one run, a comment none, and the work can be cancelled', async () => {
  let simulations = 0
  const options = { memory: new TextMemory(), beforeRun: () => void simulations++ }
  const text = `system lost-reply\n${'A add 5\ndrop REPLY\n'.repeat(3)}`
  await resolvedText(`${text}A get`, options)
  simulations = 0
  await resolvedText(`${text}A add 1`, options)
  await resolvedText(`# Ask first.\ntitle Three losses\n${text}A add 1`, options)
  expect(simulations).toBe(1)
  const cancel = () => Promise.reject(new Error('cancelled'))
  await expect(resolvedText(`${text}A add 2`, { ...options, beforeRun: cancel })).rejects.toThrow(
    'cancelled',
  )
})
