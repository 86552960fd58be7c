// What the views say of a run that somebody has meddled with, or that has more machines than its story needs.
import { expect, test } from 'vitest'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { CHANGE, Field } from '../../simulation/trace/fields.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { machinesInDetails } from '../../testing/pictures/details-picture.ts'
import { exchange, records, type Trial, trial } from '../../testing/runs/trial.ts'
import { inspect } from '../inspector/inspect.ts'
import { firstDifference } from '../timeline/first-difference.ts'
import { recordText } from '../wording/describe-record.ts'
import { copyOf } from '../wording/names.ts'
import { faultMenu } from './fault-menu.ts'

const MESSAGES = libraryDocument('message-exchange') as ScenarioDocument
const FRAME = 'A.client/send1/SEND.1'
const at = (run: Trial, time = 1e10) => ({ ...run, time, prefix: run.trace.firstAt(time + 1) })
const told = (run: Trial, kind: number) => records(run.trace, kind).map((i) => recordText(run, i))
const fault = (ms: number, action: string, target: string, amount?: number) => ({
  interventions: [{ time: ms * 1e6, action, target, ...(amount ? { amount } : {}) }],
})

test('a process that is ended at work takes no power with it', () => {
  const run = trial(
    libraryDocument('lost-reply') as ScenarioDocument,
    fault(3.5, 'destroy', 'S.server'),
  )
  expect(told(run, Kind.burstClose)).toContain('S’s processor is stopped after 245.1 µs.')
})

test('a count of retries that begins anew does not deny them', () => {
  const run = trial(libraryDocument('lost-reply') as ScenarioDocument, fault(0, 'slow', 'S', 1))
  const words = told(run, CHANGE + Field.retries)
  expect(words).toContain('The retransmission count of Send 1 of A’s client is reset.')
  expect(words.join()).not.toMatch(/ 0 times/)
})

test('a process that began again stays on the stage when it has ended', async () => {
  const document = exchange(3)
  const processes = document.processes.map((each) => ({ ...each, restarts: true }))
  const run = trial({ ...document, processes }, fault(1, 'reboot', 'A'))
  const { said } = await machinesInDetails(run, { time: 1e10, ordinal: -1 })
  expect(said('A.client#2')).toBe('On A: client, exited')
})

test('nothing waits in the queue of a dead server', () => {
  const run = trial(MESSAGES, { ...fault(4.2, 'crash', 'S'), parameters: { clients: 3 } })
  const queue = (time: number) =>
    inspect(at(run, time), 'S.server')?.facts.find(({ term }) => term === 'queue')?.value
  expect([queue(4.19e6), queue(4.2e6)]).toEqual(['1 message', undefined])
})

test('to lose a frame is offered for just as long as it changes the run', () => {
  const run = trial(MESSAGES)
  const came = run.trace.time(records(run.trace, Kind.accepted)[0] as number)
  for (const time of [came - 1, came, came + 1]) {
    const { trace } = trial(MESSAGES, { interventions: [{ time, action: 'lose', target: FRAME }] })
    const isOffered = faultMenu(at(run, time), FRAME)?.choices[0]?.vain === null
    expect(isOffered, `${time - came}`).toBe(records(trace, Kind.lost).length > 0)
  }
})

test.each([fault(0, 'cut', 'cable', 120), fault(0, 'corrupt', FRAME)])(
  'and not where it never arrives whole: %j',
  (inputs) => {
    expect(faultMenu(at(trial(exchange(1), inputs), 750_000), FRAME)?.choices[0]?.vain).toMatch(
      /lost/,
    )
  },
)

test('two runs do not part over what a checker notes', () => {
  const [one, two] = [
    trial(MESSAGES),
    trial(MESSAGES, fault(0, 'duplicate', 'A.client/send3/SEND.1')),
  ]
  const [sent] = records(one.trace, Kind.transmitClose, /send3/) as [number]
  expect(firstDifference(one.trace, two.trace, true)?.time).toBeGreaterThanOrEqual(
    one.trace.time(sent),
  )
})

/** A asks for a name that these of S and the slower B have. */
function askedFor(...holders: string[]): Trial {
  const hold = [{ setPid: { logicalId: 3, scope: 'both' } }, { receive: true }]
  const ask = [{ sleep: { ms: 1 } }, { getPid: { logicalId: 3, scope: 'remote', as: 'x' } }]
  return trial(
    exchange(0, {
      hosts: [
        { name: 'A', metre: 20 },
        { name: 'S', metre: 100 },
        { name: 'B', metre: 400, processor: 'sun8' },
      ],
      processes: [
        ...holders.map((host) => ({ host, name: 'server', program: 'script', args: { do: hold } })),
        { host: 'A', name: 'client', program: 'script', args: { do: ask } },
      ],
    }),
  )
}

test('a broadcast is ignored only if all ignore it', () => {
  const badge = (run: Trial) => inspect(at(run), 'A.client/getpid1/GETPID.1')?.badge?.word
  expect([badge(askedFor('S')), badge(askedFor())]).toEqual(['received', 'ignored'])
})

test('the answer of a second machine to a GetPid is no copy', () => {
  const { trace } = askedFor('S', 'B')
  const answers = records(trace, Kind.packetOut, /REPLY/)
  expect(answers.map((i) => copyOf(trace, trace.entity(i)).copy)).toEqual([1, 1])
})

test('a machine’s costs are those of its own processor', () => {
  const run = at(askedFor())
  const sends = (host: string) =>
    inspect(run, host)
      ?.costs.filter(({ stage }) => stage === 'Send')
      .map(({ nanos }) => nanos)
  expect([sends('A'), sends('B')]).toEqual([[169_400], [220_000]])
})
