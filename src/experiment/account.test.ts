import { expect, test } from 'vitest'
import { libraryDocument } from '../registry/catalogue.ts'
import { parseFault } from '../search/mutants.ts'
import { explainedRun } from '../testing/experiments.ts'
import { told } from '../testing/told.ts'
import { contextOf } from './context.ts'
import { explain } from './explain.ts'
import { withoutEffect } from './no-effect.ts'

const tell = (id, change, parameters = {}) => told(libraryDocument(id), change, { parameters })

test('a fault after all work changes nothing', async () => {
  expect(await tell('message-exchange', ['50ms:crash:S'])).toMatchObject({
    verdict: 'no effect',
    text: 'S crashes.\n\nBy then, all operations have ended.',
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
  expect(verdict).toBe('no effect')
  expect((await explained(next[0].intervention)).verdict).not.toBe('no effect')
})

test('a loss does not touch the later calls of the same program, or another client’s', async () => {
  const loss = '0ms:lose:A.client/send1/SEND.1'
  const { verdict, rows } = await tell('message-exchange', [loss], { clients: 2, exchanges: 3 })
  expect(verdict).toBe('tolerated')
  expect(rows).toEqual([expect.stringMatching(/^A’s 1st call: takes .* → takes 10\d/)])
})

test('an intended refusal is not among the operations that a fault changes', async () => {
  const { rows } = await tell('gateway-firewall', ['1ms:isolate:N'])
  expect(rows).toContain('A’s call of service 9: succeeds → finds no server')
  expect(rows.join()).not.toMatch(/denied|refused/)
})

test('the subject is the first operation that the fault harms, and not one that failed before', async () => {
  const { title, rows } = await told(libraryDocument('late-is-lost'), ['900.02ms:isolate:A'], {
    parameters: { compressionRatio: 10, frames: 30, lossPercent: 0, network: 'fddi' },
    interventions: ['0ns:lose:A.camera/frame11/DATA.1'].map(parseFault),
  })
  expect(title).toBe('B skips frame 23')
  expect(rows[0]).toMatch(/frame 23: played → missed/)
})

test('a harm that the baseline has too is not the result of a loss that touches it', async () => {
  const loss = '4.747657158s:lose:R1.reader/send3/SEND.1'
  const { title, causes } = await tell('immutable-versions', [loss], { files: 'in-place' })
  expect(title).toBe('This fault changes nothing')
  expect(causes).toMatch(/R1 resends READ.*still has the same result/s)
})

test('a loss that touches no operation still says how it is noticed', async () => {
  const { text } = await tell('terminal-as-server', ['1052869ns:lose:E.reader/send1/SEND.1'])
  expect(text).toMatch(/is lost. E \*\*sends ENQUIRE/)
})

test('a restart says why the work of its program does not go on', async () => {
  const fault = '4.118706555s:reboot:R1'
  const { causes } = await tell('swap-the-name', [fault], { editors: 1, servers: 1 })
  expect(causes).toContain('the restart does not resume it')
})

test('a partition names a machine that has no card', async () => {
  const { causes } = await tell('job-as-a-group', ['100ms:isolate:X'])
  expect(causes).toContain('A partition cuts off X.')
})

test('equal faults that a value brings are told once', async () => {
  const { causes } = await tell('process-migration', { happens: 'call-lost' })
  expect(causes.match(/is lost/g)).toHaveLength(1)
})

test('work that does not use the restarted machine is not told as its recovery', async () => {
  const faults = ['5.726639096s:crash:R1', '5.726639097s:reboot:R1']
  const { causes } = await tell('immutable-versions', faults, { files: 'in-place' })
  expect(causes).toContain('R1 restarts')
  expect(causes).not.toContain('R2')
})

test('a crash just after a failure abandons nothing', async () => {
  const values = { addressing: 'associative', removeAtMs: 30 }
  const { causes } = await tell('chorus-ports', ['1.237900692s:crash:C'], values)
  expect(causes).toMatch(/^C crashes\.\s+By then, all operations have ended/)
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
  expect(rows).toEqual([expect.stringMatching(/^M’s build: takes 31\.6\ss → takes 37\.3\ss/)])
})

test('a fault on other work has no number beside the one that harms the subject', async () => {
  const faults = ['519.026516ms:isolate:W8', '531.991329ms:lose:W6.user/send1/SEND.1']
  const { causes } = await tell('hundred-workstations', faults, { seconds: 15 })
  expect(causes).toContain('A partition cuts off W8.')
  expect(causes).not.toContain('W6')
})

test('a partition that stops nothing of the subject’s has no number beside a loss that does', async () => {
  const faults = ['40ms:lose:A/push.2', '66ms:isolate:C']
  const { causes } = await tell('eventual-consistency', faults, {
    merge: 'vectors',
    removal: 'off',
  })
  expect(causes).toContain('from A to C is lost.')
  expect(causes).not.toContain('partition')
})

test('the repair of a network is told by its name', async () => {
  const faults = ['1.5s:cut:G2-G4=0', '4.1s:heal:G2-G4']
  const { causes } = await tell('reverse-path', faults, { updates: 'one' })
  expect(causes).toContain('Network G2-G4 is repaired.')
})

test('a run is not called the same because its short hash is', async () => {
  const document = libraryDocument('message-exchange')
  const baseline = await explainedRun(document, {})
  const other = await explainedRun(document, { parameters: { clients: 2 } })
  const run = { ...other, summary: { ...other.summary, fingerprint: baseline.summary.fingerprint } }
  const { text } = withoutEffect(contextOf({ document, run, baseline })).steps[0]
  expect(text).toBe('Every operation still has the same result.')
})

test('the stopped message is that of the machine which then gives up', async () => {
  const { causes } = await tell('whole-system', ['1.543466624s:crash:F3'])
  const [, sender] = /from (\w+) does not reach F3/.exec(causes)
  expect(causes).toContain(`${sender} gives up, because`)
})

test('a writer knows only which replicas have confirmed', async () => {
  const { causes } = await tell('price-of-consistency', ['208.0007ms:isolate:A'], {
    fanOut: 'parallel',
    happens: 'partition',
  })
  expect(causes).toMatch(/ACK from S1 does not reach A.*no replica has confirmed v1/s)
})
