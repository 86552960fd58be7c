// @slow
import { describe, expect, test, vi } from 'vitest'
import { parseFault } from '../../many-runs/search/mutants.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import type { Intervention, RunInputs } from '../../simulation/trace/run-inputs.ts'
import { explainedOnce } from '../../testing/experiments/experiments.ts'
import { flawsOf, messageLevels, shareOf } from '../../testing/library/message-tests.ts'
import { exchange, room } from '../../testing/runs/trial.ts'
import { typed } from '../../testing/shell/session.ts'
import { recordsOf } from '../lesson/records.ts'
import type { Level } from './level.ts'
import { levelNamed } from './levels.ts'
import { messageLevel, messageOf } from './message.ts'
import { levelOfPacket } from './packet-level.ts'

const REQUEST = 'message:A.client/send1'
const REPLY = `${REQUEST}:reply:S.server`

async function open(
  scenario: string | ScenarioDocument,
  faults: readonly (string | Intervention)[] = [],
  parameters: RunInputs['parameters'] = {},
) {
  const document = typeof scenario === 'string' ? libraryDocument(scenario)! : scenario
  const interventions = faults.map((each) => (typeof each === 'string' ? parseFault(each) : each))
  const { model, summary } = await explainedOnce(document, { parameters, interventions })
  const levels = messageLevels(model)
  expect(levels.flatMap((each) => flawsOf(model, each))).toEqual([])
  const level = (key: string): Level =>
    levels.find(({ name, title }) => name === key || title === key)!
  return { model, summary, levels, level }
}

const lanesOf = (level: Level): string[] => level.chart().lanes.map(({ name }) => name)
const textsOf = ({ events }: Level): string[] => events.map(({ text }) => text)
const barsOf = (level: Level, lane: string): string[] =>
  level
    .chart()
    .unfolded.all.flatMap(({ type, node, label }) =>
      type === 'span' && node.name === lane ? label : [],
    )

test.each([{}, { hardwareMicros: 400, protocolMicros: 100 }])(
  'a request and its reply agree with the latency budget at %o',
  async (parameters) => {
    const { summary, level } = await open('where-the-millisecond-goes', [], parameters)
    const [request, reply] = [level(REQUEST), level(REPLY)]
    const ms = (label: string): number => (shareOf(request, label) + shareOf(reply, label)) / 1e6
    expect(request.to).toBe(reply.from)
    expect(summary.metrics).toMatchObject({
      nullRpcMs: expect.closeTo((reply.to - request.from) / 1e6, 6),
      protocolMs: expect.closeTo(ms('Protocol'), 6),
      schedulingMs: expect.closeTo(ms('Scheduling'), 6),
      hardwareMs: expect.closeTo(ms('On the cable') + ms('In the interfaces'), 6),
    })
  },
)

test('a session’s messages pass the gateway only on their way to the other site', async () => {
  const lines = [typed(1, 'echo a > /remote/a'), typed(2, 'make'), typed(2.6, '^C')]
  const { model, levels, level } = await open('whole-system', lines, { remoteServers: 1 })
  const near = level('PREPARE, from W1 to F1')
  expect(lanesOf(near)).toEqual(['W1 process', 'W1 kernel', 'Ethernet', 'F1 kernel', 'F1 process'])
  expect(barsOf(near, 'W1 kernel')).toEqual(['Send', 'protocol out', 'copy to interface'])
  expect(barsOf(near, 'F1 kernel')).toEqual([
    'copy from interface',
    'protocol in',
    'copy message',
    'context switch',
  ])
  expect(shareOf(near, 'Scheduling')).toBe(192_500)
  expect(lanesOf(level('PREPARE, from W1 to R1'))).toContain('G kernel')
  const poll = levels.find(({ title }) => title.startsWith('POLL LOAD'))!
  expect(levelNamed(model, poll.inner(0)!)!.traffic()).toMatchObject([{ label: 'POLL LOAD' }])
  const kill = level('KILL, from W1 to a group')
  expect(barsOf(kill, 'Ethernet')).toEqual(['frame'])
  expect(lanesOf(kill)).toEqual(expect.arrayContaining(['P1 kernel', 'P4 kernel']))
  const marks = kill.chart().unfolded.all.filter(({ type }) => type === 'mark')
  expect(textsOf(kill).at(-1)).toBe(`Each of the ${marks.length} kernels destroys its own members.`)
  expect(lanesOf(kill)).not.toContain('G kernel')
})

test('a large group fits the chart, and its replies wait for the cable', async () => {
  const { level } = await open('reply-implosion')
  expect(lanesOf(level(REQUEST))).toHaveLength(11)
  expect(level(REQUEST).about).toContain('leaves out 8 machines')
  const reply = level(`${REQUEST}:reply:M1.member`)
  expect(shareOf(reply, 'Waiting for the cable')).toBeGreaterThan((reply.to - reply.from) / 2)
  expect(textsOf(reply).slice(-2)).toEqual([
    'The frame has now collided 4 times.',
    'The frame is dropped, because A has no free buffer.',
  ])
})

describe('under faults', () => {
  test('a lost reply waits for the client to repeat its request', async () => {
    const { model, level } = await open('lost-reply')
    const named = (frame: string) => messageOf(model, model.trace.find(`A.client/${frame}`))
    expect(['send1/REPLY.1', 'send1/REPLY.2', 'getpid1/GETPID.1'].map(named)).toEqual([
      REPLY,
      REPLY,
      undefined,
    ])
    expect(barsOf(level(REPLY), 'Ethernet')).toEqual(['frame', 'SEND', 'frame'])
    expect(level(REPLY).waits).toHaveLength(1)
    expect(level(REPLY).events.filter(({ lesson }) => lesson)).toMatchObject([
      { text: 'The frame is lost on its way to A.', lesson: 'lost-reply' },
    ])
    expect(textsOf(level(named('send1/SEND.2')!)).at(-1)).toContain('duplicate')
  })

  test('a crash keeps the work that was done, and a lost frame is offered once it is seen', async () => {
    const { model, level } = await open(exchange(1), ['1.15ms:crash:S'])
    const request = level(REQUEST)
    expect(barsOf(request, 'S kernel')).toEqual(['protocol', 'crashed'])
    const work = request.chart().unfolded.all.find(({ node }) => node.name === 'S kernel')!
    expect(model.trace.time(work.end)).toBe(1_150_000)
    expect(textsOf(request)).toContain('The Send fails: no answer.')
    expect(request.inner(0)).toBe('frame:A.client/send1/SEND.1')
    expect(request.inner(model.trace.length)).toBe('frame:A.client/send1/SEND.2')
    expect(levelNamed(model, REPLY)).toBeUndefined()
  })

  test('a reply that has not left ends when its machine reboots', async () => {
    const { level } = await open(exchange(1))
    const time = level(REPLY).from + 250_000
    const reply = (await open(exchange(1), [{ time, action: 'reboot', target: 'S' }])).level(REPLY)
    expect([reply.to, textsOf(reply).at(-1)]).toEqual([time, 'The message is not delivered.'])
  })

  test('a delay is not time on the cable', async () => {
    const { level } = await open(exchange(1), ['0ms:delay:A.client/send1/SEND.1=5ms'])
    expect(shareOf(level(REQUEST), 'Waiting') / 1e6).toBeCloseTo(5, 2)
  })
})

test('a local request and its reply are two messages without a frame', async () => {
  const { processes } = exchange(1)
  const { levels } = await open(
    exchange(1, { processes: processes.map((each) => ({ ...each, host: 'A' })) }),
  )
  expect(levels.map((level) => level.inner(0))).toEqual([undefined, undefined])
  expect(lanesOf(levels[0]!)).toEqual(['A process', 'A kernel', 'A process'])
})

test('a busy receiver’s work for others is waiting', async () => {
  const { levels } = await open('message-exchange', [], { clients: 4, exchanges: 1 })
  expect(new Set(levels.map((level) => shareOf(level, 'Protocol'))).size).toBe(1)
  expect(levels.flatMap((level) => barsOf(level, 'S kernel'))).toContain('waits for Receive')
})

test('a message of several frames includes their acknowledgements', async () => {
  const { level } = await open('three-dialects', [], { messageBytes: 2000 })
  expect(barsOf(level('message:A1.client/send2'), 'Ethernet')).toEqual(['frame', 'NEXT', 'frame'])
})

describe('a segment that the server copies', () => {
  const LOADED = 'message:W.loader/send1:reply:F.server'
  const data = (frames: number): string[] => Array(frames).fill('DATA')

  test('belongs to a large write’s request or a large read’s reply, so the two cover the Send', async () => {
    const { model, level } = await open('whole-system', [typed(0, 'seq 1 1500 > big; wc big')])
    const { trace } = model
    const moves = recordsOf(trace, ['moveOpen'])
    for (const [move, frames] of [
      [moves[0]!, ['frame', 'MOVE-FROM', ...data(7)]],
      [moves.at(-1)!, [...data(7), 'MOVE-ACK', 'frame']],
    ] as const) {
      const exchange = trace.parentOf(move.entity)
      const name = trace.nameOf(exchange)
      const [request, reply] = ['SEND', 'REPLY'].map(
        (type) => levelOfPacket(model, { entity: `${name}/${type}.1` })!,
      )
      const [sent] = trace.recordsOf(exchange)
      expect([request!.from, request!.to, reply!.to]).toEqual([
        trace.time(sent!),
        reply!.from,
        trace.time(trace.closeOf(sent!)),
      ])
      const carrier = levelOfPacket(model, { entity: `${name}/DATA.7` })!
      expect(barsOf(carrier, 'Ethernet')).toEqual(frames)
      expect(carrier.traffic()).toHaveLength(frames.length)
      expect(shareOf(carrier, 'Waiting')).toBe(0)
    }
    expect(textsOf(level('WRITE big, from W1 to F1')).at(-1)).toMatch(
      /^MoveFrom has .* 7 DATA frames/,
    )
  })

  test('counts the work before its MoveFrom as the server’s', async () => {
    const { model, level } = await open('file-server-cache')
    const { trace } = model
    const exchange = trace.find('C1.user/send2')
    const [received, moved] = recordsOf(trace, ['received', 'moveOpen']).filter(({ entity }) =>
      [entity, trace.parentOf(entity)].includes(exchange),
    )
    const ns = shareOf(level('message:C1.user/send2'), 'In the server')
    expect([ns > 0, ns]).toEqual([true, moved!.time - received!.time])
  })

  test('is repeated after a loss', async () => {
    const { level } = await open('program-load', ['0ms:lose:W.loader/send1/DATA.3'])
    expect(textsOf(level(LOADED))).toEqual(
      expect.arrayContaining([
        'A DATA frame is lost on its way to W.',
        'F’s kernel sends data again.',
      ]),
    )
  })

  test('keeps its level if the server crashes before it replies', async () => {
    const reply = (await open('program-load', ['30ms:crash:F'])).level(LOADED)
    expect(barsOf(reply, 'Ethernet')).toEqual(data(6))
    expect(textsOf(reply).at(-1)).toBe('The message is not delivered.')
    expect(textsOf(reply).join()).not.toContain('calls Reply')
  })
})

test('a forwarded request goes through the client’s kernel', async () => {
  const script = (host: string, name: string, ...steps: object[]) => ({
    host,
    name,
    program: 'script',
    args: { do: steps },
  })
  const { level } = await open(
    room({
      hosts: ['A', 'B', 'S'].map((name, i) => ({ name, metre: 50 + 50 * i })),
      processes: [
        script('S', 'server', { receive: true }, { reply: { message: 'done' } }),
        script('B', 'agent', { receive: true }, { forward: { to: { process: 'server' } } }),
        script('A', 'client', { send: { to: { process: 'agent' }, message: 'ask' } }),
      ],
    }),
  )
  expect(lanesOf(level(REQUEST)).at(-1)).toBe('B process')
  expect(lanesOf(level(`${REQUEST}:forward:B.agent`))).toEqual([
    'B process',
    'B kernel',
    'Ethernet',
    'A kernel',
    'S kernel',
    'S process',
  ])
})

test('a message in a run ten times as long reads no more records', async () => {
  const reads = async (exchanges: number): Promise<number> => {
    const { model } = await open(exchange(exchanges))
    const spies = (['kind', 'time', 'entity', 'cause'] as const).map((column) =>
      vi.spyOn(model.trace, column),
    )
    messageLevel(model, `A.client/send${exchanges / 2}`)!.chart()
    return spies.reduce((sum, spy) => sum + spy.mock.calls.length, 0)
  }
  expect(await reads(60)).toBeLessThanOrEqual(await reads(6))
})
