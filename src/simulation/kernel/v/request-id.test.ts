// @slow
/** A request that has outlived its alien, its boot or its receiver never acts on another request. */
import { describe, expect, test } from 'vitest'
import {
  ask,
  byBoot,
  ECHO,
  forwardTo,
  JOIN,
  logsOf,
  serve,
  sleep,
} from '../../../testing/runs/scripts.ts'

const A_GIVES_UP = ['50ms:isolate:A', '800ms:heal:cable']
const A_REBOOTS = ['100ms:reboot:A']
/** The second request takes over the first one's alien, which is then freed for anybody. */
const MOVES_ON = [...ask('slow', 1), sleep(300), ...ask('quick', 2)]

describe('an old request whose alien now serves another', () => {
  test.each([
    ['replied to', ECHO],
    ['forwarded', forwardTo('worker')],
  ])('is %s without reaching the other sender', (_, answer) => {
    const logs = logsOf(
      {
        'A.client': MOVES_ON,
        'B.other': [sleep(2500), ...ask('bank', 3)],
        'S.slow': [serve(sleep(2700), answer)],
        'S.quick': [serve(ECHO)],
        'S.bank': [serve(sleep(500), ECHO)],
        'T.worker': [serve(ECHO)],
      },
      { faults: A_GIVES_UP },
    )
    expect(logs.client).toEqual(['1: noAnswer', '2: replied 2'])
    expect([logs.other, logs.bank, logs.worker]).toEqual([['3: replied 3'], ['3'], undefined])
  })

  test('is replied to without reaching the same sender’s next boot', () => {
    const logs = logsOf(
      {
        'A.client': byBoot(MOVES_ON, ask('bank', 3)),
        'S.slow': [serve(sleep(2650), ECHO)],
        'S.quick': [serve(ECHO)],
        'S.bank': [serve(sleep(300), ECHO)],
      },
      { faults: [...A_GIVES_UP, '2500ms:reboot:A'] },
    )
    expect(logs.client).toEqual(['1: noAnswer', '2: replied 2', '3: replied 3'])
  })

  test('is replaced by a Receive without freeing that alien', () => {
    const logs = logsOf({
      'A.client': [sleep(10), ...ask('team', 1), ...ask('bank', 2), sleep(1800), ...ask('team', 4)],
      'B.other': [sleep(2000), ...ask('bank', 3)],
      'S.silent': [JOIN, serve()],
      'S.bank': [serve(sleep(300), ECHO)],
      'T.member': [JOIN, serve(ECHO)],
    })
    expect([logs.bank, logs.other]).toEqual([['2', '3'], ['3: replied 3']])
  })

  test('dies with its receiver without freeing that alien', () => {
    const logs = logsOf(
      {
        'A.client': MOVES_ON,
        'B.other': [sleep(2500), ...ask('bank', 3)],
        'S.slow': [serve(sleep(9000))],
        'S.quick': [serve(ECHO)],
        'S.bank': [serve(sleep(500), ECHO)],
      },
      { faults: [...A_GIVES_UP, '2650ms:destroy:S.slow'] },
    )
    expect([logs.bank, logs.other]).toEqual([['3'], ['3: replied 3']])
  })
})

test('a delayed copy is not received again after a later request’s receiver has exited', () => {
  const logs = logsOf(
    {
      'A.client': [...ask('bank', 1), ...ask('brief', 2)],
      'S.bank': [serve(ECHO)],
      'S.brief': [sleep(150)],
    },
    { faults: ['0ms:delay:A.client/send1/SEND.1=300000'] },
  )
  expect(logs).toEqual({ bank: ['1'], client: ['1: replied 1', '2: noSuchProcess'] })
})

describe('a full pool', () => {
  const eight = (operations) =>
    Object.fromEntries(
      [1, 2, 3, 4, 5, 6, 7, 8].map((n) => [`C.client${n}`, [sleep(20 * n), ...operations]]),
    )
  const NINTH = { 'B.other': [sleep(5000), ...ask('bank', 3)], 'S.bank': [serve(ECHO)] }

  test('gives up the aliens of declined requests', () => {
    const members = { 'S.silent': [JOIN, serve()], 'T.member': [JOIN, serve(ECHO)] }
    expect(logsOf({ ...eight(ask('team', 1)), ...members, ...NINTH }).other).toEqual([
      '3: replied 3',
    ])
  })

  test('gives up the aliens of senders that have crashed', () => {
    const scripts = { ...eight(ask('silent', 1)), 'S.silent': [serve()], ...NINTH }
    expect(logsOf(scripts, { faults: ['1s:crash:C'] }).other).toEqual(['3: replied 3'])
  })

  test('forgets a partly declined request during a long partition, which counts as an expiry', () => {
    const logs = logsOf(
      {
        'A.client': [sleep(5), ...ask('team', 1)],
        'B.other': [sleep(1500), ...ask('picky', 2)],
        'S.picky': [JOIN, serve({ when: 'n == 2', do: [ECHO] })],
        'S.eager': [JOIN, serve(ECHO)],
        'T.slow': [JOIN, serve(sleep(4000), ECHO)],
      },
      {
        options: { aliens: 1 },
        checks: ['member-at-most-once'],
        faults: ['0ms:lose:*REPLY.1', '50ms:isolate:S,B', '3s:heal:cable'],
      },
    )
    expect([logs.other, logs.eager]).toEqual([['2: replied 2'], ['1']])
  })

  test('still passes on a late reply to a declined request, and delivers it only once', () => {
    const remembers = { set: { variable: 'who', from: { received: 'from' } } }
    const answersBoth = [{ reply: { to: { variable: 'who' }, value: 1 } }, ECHO]
    const logs = logsOf(
      {
        'A.client': [sleep(5), ...ask('team', 1)],
        'B.other': [sleep(1500), ...ask('picky', 2)],
        'S.picky': [JOIN, serve({ when: 'n == 2', do: answersBoth, else: [remembers] })],
        'T.slow': [JOIN, serve(sleep(4000), { reply: { value: 9 } })],
      },
      { options: { aliens: 1 } },
    )
    expect([logs.picky, logs.client]).toEqual([['1', '2'], ['1: replied 1']])
  })

  test('keeps the aliens of senders that still wait', () => {
    const holder = [
      { let: 'all = []' },
      {
        repeat: {
          times: 8,
          do: [
            { receive: true },
            { set: { variable: 'who', from: { received: 'from' } } },
            { let: 'all = all + [who]' },
          ],
        },
      },
      { receive: { timeoutMs: 7000 }, timeout: [{ log: 'no duplicate' }] },
      { for: 'who', in: 'all', do: [{ reply: { to: { variable: 'who' }, value: 1 } }] },
    ]
    const logs = logsOf({ ...eight(ask('holder', 1)), 'S.holder': holder, ...NINTH })
    expect([logs.holder, logs.client1]).toEqual([['no duplicate'], ['1: replied 1']])
    expect(logs.other).toEqual(['3: replied 3'])
  })
})

describe('a packet for an earlier boot', () => {
  const buffer = { allocate: { as: 'buffer', bytes: 2048 } }
  const grant = { grant: { segment: 'buffer', rights: 'both' } }
  const mover = (move) => [
    buffer,
    serve(sleep(300), { [move]: { segment: 'buffer' }, as: 'moved' }, { log: '{value:moved}' }),
  ]

  test.each(['moveTo', 'moveFrom'])('cannot %s the segment of the new boot’s Send', (move) => {
    const logs = logsOf(
      {
        'A.client': [buffer, ...byBoot(ask('old', 1, grant), ask('new', 2, grant))],
        'S.old': mover(move),
        'T.new': [serve(sleep(600), ECHO)],
      },
      { faults: A_REBOOTS },
    )
    expect([logs.old, logs.client]).toEqual([['1', 'notBlocked'], ['2: replied 2']])
  })

  test('does not answer the new boot’s group Send', () => {
    const client = [sleep(10), ...byBoot(ask('team', 1), ask('team', 2))]
    const scripts = { 'A.client': client, 'S.member': [JOIN, serve(sleep(300), ECHO)] }
    expect(logsOf(scripts, { faults: A_REBOOTS }).client).toEqual(['2: replied 2'])
  })

  test('does not redirect the new boot’s Send', () => {
    const logs = logsOf(
      {
        'A.client': byBoot(ask('front', 1), ask('front', 2)),
        'S.front': [serve(sleep(300), forwardTo('worker'))],
        'T.worker': [serve(ECHO)],
      },
      { faults: A_REBOOTS },
    )
    expect([logs.client, logs.worker]).toEqual([['2: replied 2'], ['2']])
  })

  test('does not complete the new boot’s GetPid', () => {
    const find = (logicalId) => [
      sleep(10),
      { getPid: { logicalId, scope: 'remote', as: 'found' } },
      { log: '{value:found}' },
    ]
    const logs = logsOf(
      {
        'A.client': byBoot(find(1), find(2)),
        'S.server': [{ setPid: { logicalId: 1, scope: 'both' } }, serve(ECHO)],
      },
      { faults: ['0ms:delay:*GETPID-REPLY*=200000', '50ms:reboot:A'] },
    )
    expect(logs.client).toEqual(['0'])
  })

  test.each([
    ['DESTROY', { destroy: 'server' }],
    ['SUSPEND', { suspend: 'server' }],
  ])('such as a %s spares the restarted server, if bindings are checked', (packet, operation) => {
    const logs = logsOf(
      {
        'A.client': [...ask('server', 1), operation],
        'B.other': [sleep(1000), ...ask('server', 2)],
        'S.server': [serve(ECHO)],
      },
      {
        options: { binding: 'checked' },
        faults: [`0ms:delay:*${packet}.1=500000`, '300ms:reboot:S'],
      },
    )
    expect(logs.other).toEqual(['2: replied 2'])
  })
})

test('a Send stays bound to its server’s boot when a neighbour binds to the next one', () => {
  const lookUp = { getPid: { logicalId: 1, scope: 'remote', as: 'found' } }
  const logs = logsOf(
    {
      'A.client': [sleep(5), lookUp, ...ask('server', 1)],
      'A.neighbour': [sleep(70), lookUp],
      'S.server': [{ setPid: { logicalId: 1, scope: 'both' } }, serve(sleep(300), ECHO)],
    },
    { options: { binding: 'checked' }, faults: ['50ms:reboot:S'] },
  )
  expect([logs.server, logs.client]).toEqual([['1'], ['1: staleBinding']])
})

describe('Forward delivers a request once to each receiver', () => {
  test('when a FORWARD to the sender’s own host crosses a retransmission', () => {
    const logs = logsOf({
      'A.client': ask('front', 1),
      'S.front': [serve({ sleep: { micros: 98_400 } }, forwardTo('worker'))],
      'A.worker': [serve(sleep(300), ECHO)],
    })
    expect(logs).toEqual({ front: ['1'], worker: ['1'], client: ['1: replied 1'] })
  })

  test('when a REPLY-PENDING arrives after such a FORWARD', () => {
    const logs = logsOf(
      {
        'A.client': ask('front', 1),
        'S.front': [serve(sleep(150), forwardTo('worker'))],
        'A.worker': [serve(sleep(400), ECHO)],
      },
      { faults: ['0ms:delay:*REPLY-PENDING.1=100000'] },
    )
    expect(logs).toEqual({ front: ['1'], worker: ['1'], client: ['1: replied 1'] })
  })

  const THERE_AND_BACK = {
    'A.client': ask('front', 1),
    'S.front': [serve(forwardTo('middle'))],
    'T.middle': [serve(forwardTo('worker'))],
    'S.worker': [serve(sleep(300), ECHO)],
  }
  const ONCE_EACH = { front: ['1'], middle: ['1'], worker: ['1'], client: ['1: replied 1'] }

  test('when the first FORWARD of a chain arrives after the second', () => {
    expect(logsOf(THERE_AND_BACK, { faults: ['0ms:delay:*FORWARD.1=150000'] })).toEqual(ONCE_EACH)
  })

  test('when a probe asks for a request that was lost on its way back', () => {
    const options = { liveness: 'probe', enquireMs: 50 }
    expect(logsOf(THERE_AND_BACK, { options, faults: ['0ms:lose:*SEND.3'] })).toEqual(ONCE_EACH)
  })

  test('and gives each as many tries as the first', () => {
    const scripts = {
      'A.client': ask('front', 1),
      'S.front': [serve(forwardTo('worker'))],
      'T.worker': [serve(sleep(150), ECHO)],
    }
    const logs = logsOf(scripts, { faults: ['0ms:isolate:S', '450ms:heal:cable'] })
    expect(logs).toEqual({ front: ['1'], worker: ['1'], client: ['1: replied 1'] })
  })

  test('when the new receiver is destroyed before it has received it', () => {
    const logs = logsOf(
      {
        'A.client': [sleep(5), ...ask('front', 1)],
        'S.front': [serve(forwardTo('worker'))],
        'S.worker': [sleep(200), serve(ECHO)],
      },
      { faults: ['50ms:destroy:S.worker'] },
    )
    expect(logs).toEqual({ front: ['1'], client: ['1: serverLost'] })
  })

  test.each(['A', 'S'])('when a process on %s forwards it to a group', (host) => {
    const logs = logsOf({
      'A.client': [sleep(10), ...ask('front', 1)],
      [`${host}.front`]: [serve(forwardTo('team'))],
      'A.near': [JOIN, serve(sleep(250), ECHO)],
      'S.beside': [JOIN, serve(sleep(250), ECHO)],
      'T.far': [JOIN, serve(sleep(250), ECHO)],
    })
    const once = ['1']
    expect(logs).toEqual({
      front: once,
      near: once,
      beside: once,
      far: once,
      client: ['1: replied 1'],
    })
  })
})

describe('several receivers move data for one request', () => {
  const buffer = { allocate: { as: 'buffer', bytes: 4096 } }
  const grant = { grant: { segment: 'buffer', rights: 'write' } }
  const MOVE = [{ moveTo: { segment: 'buffer' }, as: 'moved' }, { log: '{value:moved}' }]

  test('as members of a group, at the same time', () => {
    const member = [JOIN, buffer, serve(...MOVE, sleep(3000), ECHO)]
    const client = [buffer, sleep(5), ...ask('team', 1, grant)]
    const logs = logsOf({ 'A.client': client, 'S.one': member, 'T.other': member })
    expect([logs.one, logs.other].flat()).toEqual(['1', 'done', '1', 'done'])
  })

  test('before and after a local Forward, and again after their host has rebooted', () => {
    const logs = logsOf(
      {
        'A.client': [buffer, ...ask('front', 1, grant)],
        'S.front': [buffer, serve(...MOVE, forwardTo('worker'))],
        'S.worker': [buffer, serve(...MOVE, sleep(200), ECHO)],
      },
      { faults: ['80ms:reboot:S'] },
    )
    const twice = ['1', 'done', '1', 'done']
    expect([logs.front, logs.worker]).toEqual([twice, twice])
  })
})

test('the late NACK of a move does not fail its caller’s own Send', () => {
  const buffer = { allocate: { as: 'buffer', bytes: 4096 } }
  const logs = logsOf(
    {
      'A.client': [buffer, ...ask('server', 1, { grant: { segment: 'buffer', rights: 'write' } })],
      'S.server': [
        buffer,
        { receive: true },
        sleep(1000),
        { moveTo: { segment: 'buffer' } },
        ...ask('bank', 2),
      ],
      'T.bank': [serve(sleep(300), ECHO)],
    },
    { faults: [...A_GIVES_UP, '0ms:delay:*NACK*=150000'] },
  )
  expect([logs.server.at(-1), logs.bank]).toEqual(['2: replied 2', ['2']])
})
