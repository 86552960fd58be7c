// @slow
import { expect, test } from 'vitest'
import { parseFault } from '../many-runs/search/mutants.ts'
import { namedInputs } from '../scenario/document/story/pictures.ts'
import { libraryDocument } from '../scenario/registry/catalogue.ts'
import { decodeLink } from '../sharing/links/link.ts'
import { audit, REQUIREMENTS } from '../testing/audit/audit.ts'
import { examine } from '../testing/experiment-sweep/examine.ts'
import { linkedPlan } from '../testing/experiment-sweep/plans.ts'
import { readExperiment } from '../testing/experiments/experiment-text.ts'
import { explainedRun } from '../testing/experiments/experiments.ts'
import { stage } from '../testing/experiments/staged.ts'
import { explain } from './explain.ts'
import { NO_CHANGE } from './headline.ts'

const tell = (id, change, parameters = {}) =>
  readExperiment(libraryDocument(id), change, { parameters })

test('a fault after all work changes nothing', async () => {
  expect(await tell('message-exchange', ['50ms:crash:S'])).toMatchObject({
    verdict: 'no effect',
    title: NO_CHANGE,
    text: 'A’s call 3 completes. This comes before your change.',
    rows: [],
  })
})

test.each([
  ['message-exchange', '50ms:crash:S'],
  ['two-phase-commit', '200ms:reboot:P1'],
  ['nested-transactions', '5s:isolate:A'],
  ['paxos', '500ms:crash:A1'],
])('in %s, one press moves %s to an instant at which it matters', async (id, fault) => {
  const document = libraryDocument(id)
  const baseline = await explainedRun(document, {})
  const explained = async (what) =>
    explain({ document, baseline, run: await explainedRun(document, { interventions: [what] }) })
  const { verdict, next } = await explained(parseFault(fault))
  expect(['no effect', 'tolerated']).toContain(verdict)
  expect((await explained(next[0].intervention)).verdict).not.toBe('no effect')
})

test('a loss does not touch the later calls of the same program, or another client’s', async () => {
  const loss = '0ms:lose:A.client/send1/SEND.1'
  const { verdict, rows } = await tell('message-exchange', [loss], { clients: 2, exchanges: 3 })
  expect(verdict).toBe('tolerated')
  expect(rows).toEqual([expect.stringMatching(/^A’s call: .* → 10\d/)])
})

test('an intended refusal is not the subject of a fault', async () => {
  const { title, operations, harms } = await tell('gateway-firewall', ['1ms:isolate:N'])
  expect(title).toMatch(/^A’s call of service 9 fails/)
  expect(operations).toContain('A call of service 9: failed, finds no server')
  expect(harms.join()).not.toMatch(/denied|refused/)
})

test('the subject is the first operation that the fault harms, and not one that failed before', async () => {
  const { title } = await readExperiment(libraryDocument('late-is-lost'), ['900.02ms:isolate:A'], {
    parameters: { compressionRatio: 10, frames: 30, lossPercent: 0, network: 'fddi' },
    interventions: ['0ns:lose:A.camera/frame11/DATA.1'].map(parseFault),
  })
  expect(title).toBe('B shows no video from frame 23 on')
})

test('a harm that the baseline has too is the same result after a loss', async () => {
  const loss = '4.747657158s:lose:R1.reader/send3/SEND.1'
  const { verdict, causes } = await tell('immutable-versions', [loss], { files: 'in-place' })
  expect(verdict).toBe('tolerated')
  expect(causes).toMatch(/R1 resends READ/)
})

test('a loss that touches no operation still says how it is noticed', async () => {
  const { causes } = await tell('terminal-as-server', ['1052869ns:lose:E.reader/send1/SEND.1'])
  expect(causes).toMatch(/is lost.\nE sends ENQUIRE/)
})

test('a restart says why the work of its program does not go on', async () => {
  const fault = '4.118706555s:reboot:R1'
  const { causes } = await tell('swap-the-name', [fault], { editors: 1, servers: 1 })
  expect(causes).toContain('The processes on it die with the machine')
})

test('a partition names a machine that has no card', async () => {
  const { causes } = await tell('job-as-a-group', ['100ms:isolate:X'])
  expect(causes).toContain('A partition cuts off X.')
})

test('a crash just after a failure abandons nothing', async () => {
  const values = { addressing: 'associative', removeAtMs: 30 }
  const { causes, harms } = await tell('chorus-ports', ['1.237900692s:crash:C'], values)
  expect(causes).toBe('C crashes.')
  expect(harms).toContainEqual(expect.stringMatching(/^earlier: Message m4 is never handled/))
})

test('work that was wrong before is not the subject of a fault that strikes another', async () => {
  const values = { admission: 'off', blocks: 8, streamKbps: 3400 }
  const { title } = await tell('stream-from-disk', ['1.16s:isolate:V2'], values)
  expect(title).toMatch(/^V2’s film/)
})

test('more users change the mean', async () => {
  const { title } = await tell('processor-pool', { users: 5 })
  expect(title).toMatch(/^Mean response time.*: 16.7.s → 20.s$/)
})

test('the numbered resend answers the user’s loss, although the baseline resends at that instant', async () => {
  const document = libraryDocument('lost-reply')
  const baseline = await explainedRun(document, { parameters: { duplicateTable: 'off' } })
  const interventions = [parseFault('0ms:lose:A.client/send1/SEND.1')]
  const run = await explainedRun(document, { ...baseline.inputs, interventions })
  const { causes } = explain({ document, run, baseline }).steps.at(-1)
  const resends = run.model.work().decisions.filter(({ act }) => act.startsWith('resends ADD'))
  expect(resends).toHaveLength(2)
  expect(causes[1].at).toBe(resends[0].at)
})

test('a delay is an effect, although the worker that is cut off has sent nothing', async () => {
  const { verdict, rows } = await tell('parallel-make', ['375us:isolate:P4'])
  expect(verdict).toBe('tolerated')
  expect(rows).toEqual([expect.stringMatching(/^M’s build: 31\.6\ss → 37\.3\ss/)])
})

test('every fault is listed, whatever it strikes', async () => {
  const faults = ['40ms:lose:A/push.2', '66ms:isolate:C']
  const { causes } = await tell('eventual-consistency', faults, {
    merge: 'vectors',
    removal: 'off',
  })
  expect(causes).toMatch(/from A to C is lost.*A partition cuts off C/s)
})

test('the repair of a network is told by its name', async () => {
  const faults = ['1.5s:cut:G2-G4=0', '4.1s:heal:G2-G4']
  const { causes } = await tell('reverse-path', faults, { updates: 'one' })
  expect(causes).toContain('The line between G2 and G4 is repaired.')
})

test('each machine has its own line for a rule', async () => {
  const { causes } = await tell('two-phase-commit', ['79ms:crash:C'], { fanOut: 'parallel' })
  expect(causes.match(/P\d(?= asks for the decision)/g).sort()).toEqual(['P1', 'P2', 'P3'])
})

test('a writer knows only which replicas have confirmed', async () => {
  const { causes } = await tell('price-of-consistency', ['208.0007ms:isolate:A'], {
    fanOut: 'parallel',
    happens: 'partition',
  })
  expect(causes).toMatch(/cuts off A.*no replica has confirmed v1/s)
})

test('a harm from before the fault is named under the headline, as the result that stays', async () => {
  const document = libraryDocument('raft-election')
  const { inputs } = await explainedRun(document, namedInputs(document, 'forgotten'))
  expect(await readExperiment(document, ['200ms:isolate:S2'], inputs)).toMatchObject({
    title: 'A partition cuts off S2',
    harms: [expect.stringMatching(/^earlier: S2 and S4 both lead/)],
  })
})

test('a message that an earlier partition stops is not blamed on the user’s', async () => {
  const document = libraryDocument('raft-election')
  const { inputs } = await explainedRun(document, namedInputs(document, 'partition'))
  const { causes } = await readExperiment(document, ['505ms:isolate:S1'], inputs)
  expect(causes).not.toContain('does not reach')
})

test('a chance delay of another machine does not hide the work that a crash prevents', async () => {
  const { title } = await tell('hundred-workstations', ['325ms:crash:W8'], { seconds: 15 })
  expect(title).toBe('W8 crashes before its first request')
})

test.each([
  ['price-of-consistency', 'A:write'],
  ['raft-log', 'C1:write 1'],
])('by hand, %s does not list its start-up', async (id, call) => {
  const { screen, findings } = await stage(id, 400, call)
  expect(screen.lines[0].sentence).toMatch(/^You tell/)
  expect(findings).toEqual([])
})

test('a fault that has nothing to act on does not get an earlier harm as its headline', async () => {
  expect(await tell('sweep-after-crash', ['2.858s:crash:W'])).toMatchObject({
    title: 'The fault has nothing to act on',
    harms: [expect.stringMatching(/^earlier: The transaction aborts/)],
  })
})

test('a repeat of the lesson’s own restart is the user’s entry', async () => {
  const document = libraryDocument('rpc-stubs')
  const restart = parseFault('20ms:reboot:S')
  const baseline = await explainedRun(document, { interventions: [restart] })
  const run = await explainedRun(document, { interventions: [restart, { ...restart }] })
  const { causes } = explain({ document, run, baseline }).steps.at(-1)
  expect(causes.map(({ isFault }) => isFault)).toEqual([false, true])
})

test('a load whose stations all crash is still one operation', async () => {
  const faults = ['10ms:crash:S1', '10ms:crash:S2']
  const { operations } = await tell('ethernet-under-load', faults, { stations: 2 })
  expect(operations).toHaveLength(1)
})

const plainly = (id) => ({ ...libraryDocument(id), whatIf: undefined, effects: [], outcomes: [] })

/** Audits the plain account of a link's experiment, and returns its explanation. */
async function linked(link) {
  const { state } = decodeLink(link)
  const document = plainly(state.inputs.scenario)
  const examined = await examine(document, await linkedPlan(document, state))
  expect(audit(examined, REQUIREMENTS)).toEqual([])
  return { ...examined.explanation, result: examined.explanation.steps.at(-1) }
}

test('a harm that happens anyway is not the headline', async () => {
  const { result } = await linked(
    '#s=1p.gateway-firewall@1~outward=off!do=301.299956ms:isolate:X!t=441683501!step=denied!experiment=3!print=b3db.577e.fkfl34',
  )
  expect(result).toMatchObject({
    title: 'No operation’s result changes',
    text: 'The broadcast storm spreads beyond its own site. This also happens without your change.',
  })
})

test('work that fails in both runs also gives its result without the fault', async () => {
  expect(await tell('reply-implosion', ['3.95ms:crash:M3'])).toMatchObject({
    title: 'A collects 8 of 16 expected replies',
    causes: expect.stringContaining('Without your change: A collects 7 of 16 expected replies.'),
  })
})

test('a success that a crash does not even delay is said to happen anyway', async () => {
  expect(await tell('processor-pool', ['53.2s:crash:W4', '53.3s:reboot:W4'])).toMatchObject({
    title: 'W4’s job 1 finishes on P1',
    causes: expect.stringContaining('This also happens without your change.'),
  })
})

test('a decision that both runs make does not stand over a delay', async () => {
  const { comparison, result } = await linked(
    '#s=1p.remote-disk-beats-local@4~readAhead=off!do=748.84966ms:lose:D.remote/send2/REPLY.1!t=831433598!step=first-page!experiment=3.ti013i',
  )
  expect(comparison).toMatchObject([{ label: 'D’s read' }])
  expect(result.ground).toBeUndefined()
})

test('a rule that both runs state is quoted only if its operation takes another time', async () => {
  const buffer = await readExperiment(plainly('four-notations'), { capacity: 1 })
  expect(buffer.text).toMatch(/^\*\*Buffer capacity/)
  const doubt = await readExperiment(plainly('coordinator-in-doubt'), { rebootMs: 30000 })
  expect(doubt.text).toMatch(/has waited in doubt/)
})

test('a client that is merely late loses no write', async () => {
  expect(
    await readExperiment(plainly('primary-backup'), ['10.355999ms:lose:S2/ack.1']),
  ).toMatchObject({
    verdict: 'tolerated',
    title: 'C1 writes x = 1',
    text: '',
  })
})

test('an interrupted operation is followed by its second attempt', async () => {
  expect(await readExperiment(plainly('paxos'), ['5ms:reboot:P1'])).toMatchObject({
    title: 'P1 crashes, and no value is chosen in its ballot',
    text: 'After the restart: P1 learns that Y is chosen.',
  })
})

test('an operation that ends just before a fault gives way to later work', async () => {
  const { causes } = await readExperiment(
    plainly('andrew-or-nfs'),
    ['12.04175602s:crash:S', '13s:reboot:S'],
    {
      parameters: { design: 'nfs' },
    },
  )
  expect(causes).toMatch(/^E writes v1\. This also happens without your change\.$/m)
})

test('a value that moves a throughput gives both figures, and no list', async () => {
  const { comparison, result } = await linked(
    '#s=1p.ethernet-under-load@3~frameBytes=128~runMs=20~stations=16!t=20000000!step=all-at-once!experiment=2.hugv2t',
  )
  expect(comparison).toMatchObject([{ label: 'Goodput', before: expect.stringMatching(/^7\.22/) }])
  expect(result.causes).toEqual([])
})

test('the transport’s resends bring no list under a metric', async () => {
  const { title, result } = await linked(
    '#s=1p.file-server-cache@4~cacheKB=0~clients=10~power=stays!t=2000000000!step=size!experiment=3.5cdd2j',
  )
  expect(title).toMatch(/^Mean read time/)
  expect(result.causes).toEqual([])
})

test('a value that moves no metric gives two durations', async () => {
  const { comparison } = await linked(
    '#s=1p.computer-room@1~lineBytes=128~processors=2!t=3656000!step=false-sharing!experiment=2.v5er2f',
  )
  expect(comparison).toMatchObject([{ label: 'M1’s computation' }])
})

test('a request that only queues when the run ends is no different result', async () => {
  const { title } = await linked(
    '#s=1p.hundred-workstations@2~network=eth3~seconds=9~workstations=40!t=13548792680!step=curve!experiment=2.js942u',
  )
  expect(title).toMatch(/^Requests per second/)
})

test('the violating decision does not share a line with earlier, harmless ones', async () => {
  const { result } = await linked(
    '#s=1p.name-lookup@3~clients=1~dies=nobody~hintCheck=trusted!t=1117498668!step=predict!experiment=2.xajf2n',
  )
  expect(result.causes.map(({ atNs }) => atNs === result.atNs)).toEqual([false, true])
})

test('the picture of a metric goes on until the delayed work has ended', async () => {
  const { result } = await linked(
    '#s=1p.sweep-after-crash@2~detectionSeconds=10!t=2847000000!step=detect!experiment=2.vu9x28',
  )
  expect(result.picture.to.time).toBeGreaterThan(10e9)
  expect(result.ground).toMatch(/probe that it sends every 10\ss/)
})

test('the history stays if a value keeps every message from being sent', async () => {
  const { result } = await linked(
    '#s=1p.rpc-stubs@2~aliased=yes~passing=reference!t=51459840!step=alias!experiment=2.9fng27',
  )
  expect(result.picture.figures).toEqual(['procedure', 'sequence'])
})

test('a liveness goal that is not met is not called a violation', async () => {
  const document = plainly('mutual-exclusion')
  const baseline = await explainedRun(document, {})
  const run = await explainedRun(document, { interventions: [parseFault('8ms:crash:P1')] })
  expect(explain({ document, baseline, run })).toMatchObject({
    label: 'Goal not met',
    verdict: 'violation',
  })
})

test('a restart that repairs the lesson’s own crash is not called a fault', async () => {
  const { text } = await tell('nobody-holds-the-list', ['1.5s:reboot:B'])
  expect(text).toMatch(/\. This comes before your change\.$/)
})

test('a loss of the lesson is marked if the user’s change makes it strike another message', async () => {
  const document = libraryDocument('paxos')
  const losses = ['P1/accept.1@A3', 'P2/prepare.1@A1', 'P2/accept.1@A1']
  const given = losses.map((target) => parseFault(`0ns:lose:${target}`))
  const baseline = await explainedRun(document, { seed: 6, interventions: given })
  const interventions = [...given, parseFault('15ms:crash:A2')]
  const run = await explainedRun(document, { seed: 6, interventions })
  const { causes } = explain({ document, run, baseline }).steps.at(-1)
  expect(causes.filter(({ isGiven }) => isGiven)).toHaveLength(3)
  expect(causes.filter(({ isRedirected }) => isRedirected)).toMatchObject([
    { sentence: expect.stringContaining('ACCEPT(22, X)') },
  ])
})

test('a restart does not take the crash that follows it at the same instant for its own', async () => {
  const { causes } = await tell('two-phase-commit', [
    '56ms:crash:P1',
    '57ms:reboot:P1',
    '57ms:crash:P1',
  ])
  expect(causes).toContain('P1 restarts.')
  expect(causes.match(/does not reach P1/g)).toHaveLength(1)
})
