// @slow
// A group message to a frozen member reaches only the copy that resumes, and at most once. The member's groups and
// names migrate with it.
import { describe, expect, test } from 'vitest'
import { PROGRAMS } from '../../../scenario/registry/programs.ts'
import { mover } from '../../../systems/migration/model/mover.ts'
import { dirtyWorkingSet } from '../../../systems/migration/model/moving-guest.ts'
import { Request } from '../../../systems/migration/model/protocol.ts'
import { processMigration } from '../../../systems/migration/scenarios/process-migration/document.ts'
import { records, type Trial, trial } from '../../../testing/runs/trial.ts'
import { JoinRefusal, Kind, SendResult } from '../../trace/kinds.ts'
import type { ParameterValue } from '../../trace/run-inputs.ts'
import { arg, defineProgram } from '../api.ts'
import { message, Result } from '../message.ts'
import { NO_PROCESS, type Pid } from '../process/pid.ts'
import {
  Allocate,
  Compute,
  CreateGroup,
  Delay,
  Executed,
  Forward,
  GetReply,
  JoinGroup,
  Receive,
  Reply,
  Send,
  SetPid,
  Show,
} from '../process/system-calls.ts'

const NAME = 77
const KILOBYTES = 192
const MS = 1_000_000

/** Joins or creates a group and counts its requests, each of which takes `serviceNs`. */
function* counter(group: Pid, serviceNs: number, allocates: boolean) {
  if (allocates) yield* Allocate(KILOBYTES * 1024)
  if (group === NO_PROCESS) yield* Show('group', yield* CreateGroup({ restricted: true }))
  else yield* JoinGroup(group)
  yield* SetPid(NAME, 'both')
  for (let count = 1; ; count++) {
    const { from } = yield* Receive()
    yield* Compute(serviceNs)
    yield* Executed(from)
    yield* Reply(message(Result.ok, count), from)
  }
}

/** Sends to a group, and collects the further replies after it has migrated. */
function* caller(group: Pid) {
  yield* Allocate(KILOBYTES * 1024)
  yield* Delay(315 * MS)
  yield* Send(group, message(Request.areYouAlive, 1))
  yield* Compute(100 * MS)
  for (let got = 1; yield* GetReply(50 * MS);) yield* Show('answers', ++got)
  for (;;) yield* Receive()
}

/** Forwards every request to the program. */
function* forwarder(home: Pid) {
  const which = yield* Send(home, message(Request.whichProgram))
  const guest = ((which.message?.value ?? 0) >>> 0) as Pid
  for (;;) {
    const { from, message: asked } = yield* Receive()
    yield* Executed(from)
    yield* Forward(asked, from, guest)
  }
}
const forwarderProgram = defineProgram({
  name: 'passing-on',
  args: { home: arg.process('who has the program') },
  create: (args) => forwarder(args.home),
})

const work = {
  kilobytes: KILOBYTES,
  workingSetKB: 32,
  dirtyKBps: 50,
  untilNs: 2_000_000_000,
  leansOn: NO_PROCESS,
}
const joiningMover = defineProgram({
  name: 'joining-mover',
  args: {
    taker: arg.process('who takes the program over'),
    room: arg.process('who has room for it'),
    group: arg.process('what its processes join'),
    counters: arg.number('how many', 1),
    first: arg.oneOf(['counts', 'makes', 'calls'], 'what', 'counts'),
    serviceMs: arg.number('for each request, ms', 0),
  },
  create: (args) =>
    mover(
      {
        taker: args.taker,
        room: args.room,
        kilobytes: KILOBYTES,
        method: 'freeze-and-copy',
        roundsMax: 3,
        pauseNs: 10_000_000,
        oldCopy: 'deleted',
        inDoubt: 'asks',
        rest: true,
        answers: true,
        stateNs: 14_000_000,
        eachNs: 9_000_000,
      },
      work,
      [
        ...Array.from({ length: args.counters }, (_, i) => ({
          name: i === 0 ? 'counter' : `counter${i + 1}`,
          program: 'counting',
          user: 1,
          create: () => {
            const group = args.group
            if (args.first === 'calls') return caller(group)
            const joins = args.first === 'makes' ? NO_PROCESS : group
            return counter(joins, args.serviceMs * MS, i === 0)
          },
        })),
        { name: 'worker', program: 'working', user: 1, create: () => dirtyWorkingSet(work) },
      ],
    ),
})
for (const part of [joiningMover, forwarderProgram])
  (PROGRAMS as Map<string, ProgramDefinition>).set(part.name, part)

interface Asking {
  readonly host: string
  /** When it sends. The program is frozen from 327 ms to 1.23 s. */
  readonly afterMs: number
  readonly do?: readonly unknown[]
  /** Machines with members of their own. */
  readonly members?: readonly string[]
  /** A member's service time. */
  readonly memberMs?: number
  readonly counters?: number
  readonly serviceMs?: number
  readonly parameters?: Readonly<Record<string, ParameterValue>>
  readonly lose?: readonly string[]
  readonly first?: 'counts' | 'makes' | 'calls'
  readonly number?: number
  readonly user?: string
  readonly oldGoesMs?: number
}
const GROUP = { process: 'g' }
const sends = [{ send: { to: GROUP }, as: 'answer' }]

function asked({ host, afterMs, members = [], ...rest }: Asking): Trial {
  const {
    memberMs = 0,
    counters = 1,
    serviceMs = 0,
    parameters = {},
    lose = [],
    first = 'counts',
  } = rest
  const own = { taker: { process: 'New.taker' }, room: { process: 'New.room' } }
  const moving = {
    program: 'joining-mover',
    args: { ...own, group: GROUP, counters, serviceMs, first },
  }
  const kept = processMigration.processes.filter(({ name }) => name !== 'client')
  const processes = kept.map((part) => (part.name === 'mover' ? { ...part, ...moving } : part))
  const asker = {
    name: 'asker',
    host,
    program: 'script',
    args: { do: rest.do ?? sends },
    startMs: afterMs,
    user: rest.user ?? 'ann',
  }
  const passesOn = {
    ...asker,
    name: 'forwarder',
    host: 'Old',
    program: 'passing-on',
    startMs: 5,
    user: 'ann',
  }
  const others = members.map((each) => ({
    name: 'member',
    host: each,
    program: 'member',
    args: { group: GROUP, serviceMicros: memberMs * 1000 },
  }))
  const document = {
    ...processMigration,
    groups: [{ name: 'g', number: rest.number ?? 1 }],
    kernel: {
      dialect: 'v',
      options: { ...processMigration.kernel?.options, groupNumbers: 1 },
    },
    processes: [
      ...processes,
      ...others,
      { ...passesOn, args: { home: { process: 'Old.mover' } } },
      asker,
    ],
    checks: ['one-copy-runs'],
    metrics: [],
    figures: [],
    predictions: [],
    sweeps: [],
    story: [],
    promisedWhen: {},
  }
  const { oldGoesMs } = rest
  const goes =
    oldGoesMs === undefined ? [] : [{ time: oldGoesMs * MS, action: 'crash', target: 'Old' }]
  const interventions = [...lose.map((target) => ({ time: 0, action: 'lose', target })), ...goes]
  return trial(document as typeof processMigration, {
    parameters: { addressSpaceKB: KILOBYTES, ...parameters },
    interventions,
  })
}
const executed = ({ trace }: Trial) =>
  records(trace, Kind.received)
    .filter((i) => /asker\/send/.test(trace.nameOf(trace.entity(i))))
    .map((i) => trace.nameOf(trace.a(i)))
    .sort()
const results = ({ trace }: Trial) =>
  records(trace, Kind.sendClose)
    .filter((i) => /asker\/send/.test(trace.nameOf(trace.entity(i))))
    .map((i) => trace.a(i))
const broken = ({ summary }: Trial) => [
  ...summary.violations.map(({ says }) => says),
  ...(summary.endReason === 'quiescent' ? [] : [summary.endReason]),
]
const HOSTS = ['C', 'Old', 'New']

describe.each(HOSTS)('a Send from %s to a group', (host) => {
  test('whose only member is frozen waits, and is answered after it resumes', () => {
    for (const afterMs of [330, 450, 800, 1180, 1200, 1220]) {
      const t = asked({ host, afterMs })
      expect([afterMs, executed(t)]).toEqual([afterMs, ['New.counter']])
      expect([results(t), broken(t)]).toEqual([[SendResult.replied], []])
    }
  })
  test('with another member is answered by that one, and the frozen one misses it', () => {
    const t = asked({ host, afterMs: 450, members: ['C'] })
    expect([executed(t), results(t), broken(t)]).toEqual([['C.member'], [SendResult.replied], []])
    const putOff = [Kind.putOffFrozen, Kind.memberPutOff].flatMap((kind) => records(t.trace, kind))
    expect(putOff.length).toBeGreaterThan(0)
  })
  test('reaches each member once, on any host, though the first replies are lost', () => {
    for (const members of [['Old'], ['New'], ['Old', 'New']])
      for (const afterMs of [300, 318, 450, 1190, 1215, 1350]) {
        const lose = ['REPLY.1', 'REPLY.2', 'REPLY.3'].map((each) => `*.asker/send1/${each}`)
        const t = asked({ host, afterMs, members, lose })
        expect([members, afterMs, results(t), broken(t)]).toEqual([members, afterMs, [0], []])
        expect(new Set(executed(t)).size).toBe(executed(t).length)
      }
  })
  test('is delivered on the old host if the program stays', () => {
    const lose = [1, 2, 3, 4, 5, 6].map((copy) => `Old.mover/send3/SEND.${copy}`)
    const t = asked({ host, afterMs: 450, lose })
    expect([executed(t), results(t), broken(t)]).toEqual([
      ['Old.counter'],
      [SendResult.replied],
      [],
    ])
  })
})

test('a thawed member gets the retransmission caused by its neighbour’s lost replies', () => {
  const calls = [1, 2, 3, 4, 5, 6].map((copy) => `Old.mover/send3/SEND.${copy}`)
  const replies = Array.from({ length: 12 }, (_, i) => `C.asker/send1/REPLY.${i + 1}`)
  const t = asked({ host: 'C', afterMs: 1150, members: ['Old'], lose: [...calls, ...replies] })
  expect([executed(t), broken(t)]).toEqual([['Old.counter', 'Old.member'], []])
})

describe('kernel state migrates with the program', () => {
  test('received and queued group requests are each executed once and answered', () => {
    const both = [...sends, { getReply: { ms: 400 } }, { getReply: { ms: 400 } }]
    for (const afterMs of [317, 320, 324]) {
      const t = asked({ host: 'C', afterMs, counters: 2, serviceMs: 40, do: both })
      expect(executed(t)).toEqual(['Old.counter', 'Old.counter2'])
      const repliers = records(t.trace, Kind.replied)
        .filter((i) => /asker\/send/.test(t.trace.nameOf(t.trace.entity(i))))
        .map((i) => t.trace.nameOf(t.trace.a(i)))
      expect([afterMs, repliers.sort()]).toEqual([afterMs, ['New.counter', 'New.counter2']])
      const got = records(t.trace, Kind.gotReply).map((i) => t.trace.nameOf(t.trace.a(i)))
      expect([got.length, broken(t)]).toEqual([2, []])
    }
  })
  test.each(HOSTS)('queued group requests from %s that other members have answered', (host) => {
    const four = Array.from({ length: 4 }, () => sends).flat()
    const t = asked({ host, afterMs: 305, members: ['C'], serviceMs: 30, do: four })
    expect(executed(t).filter((name) => name === 'C.member')).toHaveLength(4)
    expect(executed(t).filter((name) => name === 'Old.counter').length).toBeLessThan(4)
    expect(executed(t).filter((name) => name.endsWith('.counter'))).toHaveLength(4)
  })
  test('its groups keep their restrictions', () => {
    const joins = [{ joinGroup: { group: GROUP, as: 'joined' } }]
    const joining = { host: 'New', afterMs: 1600, first: 'makes', number: 256, do: joins } as const
    const refused = asked({ ...joining, user: 'bob' })
    expect(records(refused.trace, Kind.joinRefused).map((i) => refused.trace.b(i))).toEqual([
      JoinRefusal.anotherUser,
    ])
    expect(records(asked({ ...joining, user: 'ann' }).trace, Kind.joinRefused)).toEqual([])
  })
  test('its names still resolve after the old host is gone', () => {
    const finds = [
      { getPid: { logicalId: NAME, scope: 'both', as: 'program' } },
      { send: { to: { variable: 'program' } } },
    ]
    const t = asked({ host: 'C', afterMs: 1600, oldGoesMs: 1500, do: finds })
    expect([executed(t), results(t)]).toEqual([['New.counter'], [SendResult.replied]])
  })
  test('the replies to its own group Send', () => {
    const t = asked({ host: 'C', afterMs: 1600, members: ['C', 'New', 'Old'], first: 'calls' })
    const got = records(t.trace, Kind.gotReply).filter((i) => t.trace.a(i) >= 0)
    expect(got).toHaveLength(2)
  })
})

test.each(HOSTS)('a Suspend of a group from %s reaches the member where it resumes', (host) => {
  const t = asked({ host, afterMs: 450, do: [{ suspend: GROUP }] })
  expect(records(t.trace, Kind.controlled).map((i) => t.trace.nameOf(t.trace.a(i)))).toEqual([
    'New.counter',
  ])
})

test.each(HOSTS)('a request from %s that is forwarded to the program is executed once', (host) => {
  const asks = [{ send: { to: { process: 'Old.forwarder' } } }]
  for (const serviceMs of [0, 40])
    for (const afterMs of [314, 318, 322, 450, 1190, 1215]) {
      const lose = ['REPLY.1', 'REPLY.2'].map((each) => `*.asker/send1/${each}`)
      const t = asked({ host, afterMs, serviceMs, do: asks, lose: afterMs === 322 ? lose : [] })
      const by = executed(t).filter((name) => !name.endsWith('forwarder'))
      expect([afterMs, serviceMs, by.length, executed(t).length]).toEqual([
        afterMs,
        serviceMs,
        1,
        2,
      ])
      expect([afterMs, serviceMs, results(t), broken(t)]).toEqual([afterMs, serviceMs, [0], []])
    }
})
