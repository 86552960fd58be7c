/** How a client distinguishes a slow server from a dead one, what it may conclude, and what happens to orphans. */
import { describe, expect, test } from 'vitest'
import { records, room, trial } from '../../../testing/runs/trial.ts'
import { Field } from '../../trace/fields.ts'
import { IgnoreReason, Kind, SendResult } from '../../trace/kinds.ts'
import type { Intervention } from '../../trace/run-inputs.ts'

type Options = Record<string, string | number>
type Run = ReturnType<typeof trial>

const HOSTS = [
  { name: 'A', metre: 100 },
  { name: 'S', metre: 150, role: 'server' },
]
const at = (ms: number, action: string, target: string, amount?: number): Intervention => ({
  time: ms * 1e6,
  action,
  target,
  ...(amount === undefined ? {} : { amount }),
})

/** One request that takes `serviceMs` of S's processor. */
function ask(serviceMs: number, options: Options, interventions: readonly Intervention[] = []) {
  const document = room({
    hosts: HOSTS,
    options: { alienRetentionMs: 60_000, ...options },
    processes: [
      {
        name: 'server',
        host: 'S',
        program: 'server',
        args: { serviceMicros: serviceMs * 1000 },
        restarts: true,
      },
      {
        name: 'client',
        host: 'A',
        program: 'client',
        args: { server: { process: 'server' } },
        restarts: true,
      },
    ],
  })
  return trial(document, { interventions })
}
const results = ({ trace }: Run) => records(trace, Kind.sendClose).map((i) => trace.a(i))
const copies = ({ trace }: Run, type: string) =>
  records(trace, Kind.packetOut, new RegExp(`/${type}\\.`)).length
const executions = ({ trace }: Run) => records(trace, Kind.executed).length
const lastMs = ({ trace }: Run, kind: number) => trace.time(records(trace, kind).at(-1) ?? 0) / 1e6

describe('a slow server', () => {
  test('is declared dead by a bare timeout, but still does the work', () => {
    const run = ask(2000, { liveness: 'bare-timeout' })
    expect(results(run)).toEqual([SendResult.noAnswer])
    expect([copies(run, 'SEND'), copies(run, 'REPLY-PENDING'), executions(run)]).toEqual([6, 0, 1])
    expect(lastMs(run, Kind.sendClose)).toBeLessThan(620)
  })
  test('answers each retransmission with REPLY-PENDING, and the client waits', () => {
    const run = ask(2000, { liveness: 'reply-pending' })
    expect(results(run)).toEqual([SendResult.replied])
    expect(copies(run, 'REPLY-PENDING')).toBe(copies(run, 'SEND') - 1)
    expect(copies(run, 'SEND')).toBeGreaterThan(15)
  })
  test('is probed after 1 s and then every 20 s', () => {
    const run = ask(70_000, { liveness: 'probe' })
    expect(results(run)).toEqual([SendResult.replied])
    expect(copies(run, 'SEND')).toBe(1)
    const asked = records(run.trace, Kind.packetOut, /ENQUIRE/)
    expect(asked.map((i) => Math.round(run.trace.time(i) / 1e9))).toEqual([1, 21, 41, 61])
    expect(copies(run, 'ALIVE')).toBe(4)
    expect(executions(run)).toBe(1)
  })
  test('that answers is never declared dead, however long it takes', () => {
    const run = ask(200_000, { liveness: 'probe' })
    expect(results(run)).toEqual([SendResult.replied])
  })
  test.each([
    ['bare-timeout', SendResult.noAnswer],
    ['reply-pending', SendResult.replied],
    ['probe', SendResult.replied],
  ])('slowed down tenfold in the middle, with %s', (liveness, result) => {
    const run = ask(500, { liveness }, [at(100, 'slow', 'S', 10)])
    expect(results(run)).toEqual([result])
    expect(executions(run)).toBe(1)
    expect(lastMs(run, Kind.executed)).toBeGreaterThan(3500)
  })
})

describe('a silent server', () => {
  test.each(['bare-timeout', 'reply-pending', 'probe'])(
    'a crash before the work, a crash after it and a partition look the same with %s',
    (liveness) => {
      const before = ask(2000, { liveness }, [at(500, 'crash', 'S')])
      const after = ask(1, { liveness }, [
        at(0, 'lose', 'A.client/send1/REPLY.1'),
        at(50, 'crash', 'S'),
      ])
      const cut = ask(2000, { liveness }, [at(500, 'cut', 'cable', 120)])
      for (const run of [before, after, cut]) expect(results(run)).toEqual([SendResult.noAnswer])
      expect([before, after, cut].map(executions)).toEqual([0, 1, 1])
    },
  )
  test.each([
    ['before it acknowledges', 500, { retriesMax: 10 }, 11],
    ['before it acknowledges', 500, { retriesMax: 2 }, 3],
    ['after it acknowledges', 1500, { retriesMax: 10 }, 221],
    ['after it acknowledges', 1500, { retriesMax: 2, probeMs: 5000 }, 16],
    ['after it acknowledges', 1500, { silenceMs: 6000 }, 7],
  ])('that crashes %s (%d ms, %o) is given up at %d s', (_, ms, options, seconds) => {
    const run = ask(2000, { liveness: 'probe', ...options }, [at(ms, 'crash', 'S')])
    expect(Math.round(lastMs(run, Kind.sendClose) / 1000)).toBe(seconds)
  })
  test('that missed the request says so when probed, and gets it again', () => {
    const run = ask(10, { liveness: 'probe' }, [at(0, 'lose', 'A.client/send1/SEND.1')])
    expect(results(run)).toEqual([SendResult.replied])
    expect([copies(run, 'SEND'), copies(run, 'ENQUIRE'), executions(run)]).toEqual([2, 1, 1])
  })
  test('that has rebooted cannot tell whether it executed the request', () => {
    const run = ask(2000, { liveness: 'probe', retriesMax: 10 }, [
      at(0, 'lose', 'A.client/send1/ALIVE.1'),
      at(1500, 'reboot', 'S'),
    ])
    // The client never learned the first boot number, so its probe is unbound and it retransmits the request.
    expect(results(run)).toEqual([SendResult.replied])
    expect(copies(run, 'SEND')).toBe(2)
  })
})

describe('a server that ends while its client waits', () => {
  const ended = (ms: number, options: Options = {}) =>
    ask(300, options, [at(ms, 'destroy', 'S.server')])

  test.each([{}, { liveness: 'probe', enquireMs: 100 }])(
    'has not executed a request that it had not received: %o',
    (options) => {
      const run = ended(1, options)
      expect(results(run)).toEqual([SendResult.noSuchProcess])
      expect(executions(run)).toBe(0)
    },
  )
  test.each([{}, { liveness: 'probe', enquireMs: 100 }])(
    'may have executed a request that it had received: %o',
    (options) => expect(results(ended(150, options))).toEqual([SendResult.serverLost]),
  )
  test('on the same machine the client learns of it at once', () => {
    const document = room({
      hosts: HOSTS,
      processes: [
        { name: 'server', host: 'A', program: 'server', args: { serviceMicros: 300_000 } },
        { name: 'client', host: 'A', program: 'client', args: { server: { process: 'server' } } },
      ],
    })
    const run = trial(document, { interventions: [at(100, 'destroy', 'A.server')] })
    expect(results(run)).toEqual([SendResult.serverLost])
    expect(lastMs(run, Kind.sendClose)).toBeLessThan(102)
  })
  test('a NACK from a new incarnation proves nothing about the previous one', () => {
    const twice = room({
      hosts: HOSTS,
      options: { liveness: 'bare-timeout' },
      processes: [
        { name: 'server', host: 'S', program: 'server', args: { serviceMicros: 50_000 } },
        { name: 'client', host: 'A', program: 'client', args: { server: { process: 'server' } } },
      ],
    })
    const run = trial(twice, {
      interventions: [at(0, 'lose', 'A.client/send1/REPLY.1'), at(80, 'reboot', 'S')],
    })
    expect(executions(run)).toBe(1)
    expect(results(run)).toEqual([SendResult.serverLost])
  })
})

describe('Destroy of a process on another machine', () => {
  const destroy = (target: string, interventions: readonly Intervention[] = []) => {
    const document = room({
      hosts: HOSTS,
      processes: [
        { name: 'server', host: 'S', program: 'server' },
        { name: 'gone', host: 'S', program: 'client', args: { server: { process: 'server' } } },
        {
          name: 'killer',
          host: 'A',
          program: 'script',
          args: { do: [{ sleep: { ms: 20 } }, { destroy: target }, { note: 'done' }] },
        },
      ],
    })
    return trial(document, { interventions })
  }
  const ends = ({ trace }: Run) => {
    const close = records(trace, Kind.sendClose, /destroy1$/)[0] as number
    return [trace.a(close), records(trace, Kind.processDestroyed, /S\.server$/).length]
  }

  test('is confirmed by the kernel there', () => {
    const run = destroy('S.server')
    expect(ends(run)).toEqual([SendResult.replied, 1])
    expect([copies(run, 'DESTROY'), copies(run, 'DESTROYED')]).toEqual([1, 1])
  })
  test('is refused if the process does not exist', () => {
    expect(ends(destroy('S.gone'))).toEqual([SendResult.noSuchProcess, 0])
  })
  test('takes a NACK of its retransmission for the lost confirmation', () => {
    const run = destroy('S.server', [at(0, 'lose', '*/DESTROYED.1')])
    expect(ends(run)).toEqual([SendResult.replied, 1])
    expect(copies(run, 'DESTROY')).toBe(2)
  })
  test('fails if the host does not answer', () => {
    expect(ends(destroy('S.server', [at(10, 'cut', 'cable', 120)]))).toEqual([
      SendResult.noAnswer,
      0,
    ])
  })
})

describe('a client that reboots', () => {
  const reboot = [at(500, 'reboot', 'A')]
  const left = () => ask(2000, {}, reboot)
  const ended = () => ask(2000, { orphanExtermination: 'on' }, reboot)

  test('leaves an orphan, which runs to completion', () => {
    const run = left()
    expect(records(run.trace, Kind.orphanEnded)).toHaveLength(0)
    expect(executions(run)).toBe(2)
    expect(lastMs(run, Kind.replied)).toBeGreaterThan(4000)
  })
  test('does not accept the orphan’s reply, though the sequence number and pid match', () => {
    const run = left()
    const ignored = records(run.trace, Kind.ignored, /A\.client\/send1\/REPLY/)
    expect(ignored.map((i) => run.trace.b(i))).toEqual([IgnoreReason.staleIncarnation])
    expect(records(run.trace, Kind.sendClose, /client#2\/send1$/)).toHaveLength(1)
    expect(lastMs(run, Kind.sendClose)).toBeGreaterThan(4000)
  })
  test('aborts the orphan with its first packet, if orphans are exterminated', () => {
    const run = ended()
    const dropped = records(run.trace, Kind.orphanEnded)
    expect(dropped.map((i) => run.trace.nameOf(run.trace.entity(i)))).toEqual(['A.client/send1'])
    expect(executions(run)).toBe(1)
    expect(lastMs(run, Kind.executed)).toBeLessThan(2600)
    expect(run.summary.violations).toEqual([])
  })
  test('has its old request removed from the queue', () => {
    const document = room({
      hosts: [...HOSTS, { name: 'B', metre: 200 }],
      options: { orphanExtermination: 'on' },
      processes: [
        { name: 'server', host: 'S', program: 'server', args: { serviceMicros: 300_000 } },
        { name: 'other', host: 'B', program: 'client', args: { server: { process: 'server' } } },
        {
          name: 'client',
          host: 'A',
          program: 'client',
          args: { server: { process: 'server' } },
          startMs: 50,
          restarts: true,
        },
      ],
    })
    const run = trial(document, { interventions: [at(100, 'reboot', 'A')] })
    expect(executions(run)).toBe(2)
    const server = run.trace.find('S.server')
    expect(run.trace.value(server, Field.queueLength, run.trace.length)).toBe(0)
  })
})
