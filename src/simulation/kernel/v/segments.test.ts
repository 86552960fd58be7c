/** What a client finds in its segment when several receivers have had the grant. */
import { expect, test } from 'vitest'
import { parseFault } from '../../../many-runs/search/mutants.ts'
import { runPrograms } from '../../../testing/runs/programs.ts'
import { room } from '../../../testing/runs/trial.ts'
import {
  Allocate,
  Delay,
  Forward,
  JoinGroup,
  MoveTo,
  message,
  Note,
  Receive,
  Reply,
  ReplyWithSegment,
  Send,
} from '../api.ts'
import { groupOf } from '../process/pid.ts'

const MS = 1e6
const BYTES = 512
const TEAM = groupOf(0, 1)
const BASE = room({
  hosts: ['A', 'S', 'T'].map((name, i) => ({ name, metre: 50 * i })),
  groups: [{ name: 'team', number: 1 }],
  processes: [],
})

function* client(to) {
  yield* Delay(10 * MS)
  const buffer = yield* Allocate(BYTES)
  yield* Send(to, message(4, 0, '', { rights: 'write', start: buffer.start, length: BYTES }))
  yield* Note(`finds ${[...new Set(buffer.bytes)]}`)
}

function* filled(value) {
  const data = yield* Allocate(BYTES)
  data.bytes.fill(value)
  return data
}

test.each(['S', 'T'])('a former receiver’s late data spares that of the next, on %s', (host) => {
  const worker = `${host}.worker`
  const { notes } = runPrograms(
    BASE,
    {
      'A.client': (pidOf) => client(pidOf('S.front')),
      *'S.front'(pidOf) {
        const { from, message: request } = yield* Receive()
        yield* MoveTo(from, request.grant.start, (yield* filled(1)).start, BYTES)
        yield* Forward(request, from, pidOf(worker))
      },
      *[worker]() {
        const { from, message: request } = yield* Receive()
        yield* MoveTo(from, request.grant.start, (yield* filled(2)).start, BYTES)
        yield* Delay(300 * MS)
        yield* Reply(message(100), from)
      },
    },
    { interventions: [parseFault('0ms:delay:*DATA.1=200000')] },
  )
  expect(notes).toEqual(['finds 2'])
})

test.each(['A', 'S'])('the first reply of a group brings its segment, from %s', (host) => {
  const member = (value, afterMs) =>
    function* () {
      yield* JoinGroup(TEAM)
      const { from, message: request } = yield* Receive()
      const { start } = yield* filled(value)
      yield* Delay(afterMs * MS)
      yield* ReplyWithSegment(message(100), from, request.grant.start, start, BYTES)
    }
  const { notes } = runPrograms(BASE, {
    'A.client': () => client(TEAM),
    [`${host}.first`]: member(1, 1),
    'T.second': member(2, 20),
  })
  expect(notes).toEqual(['finds 1'])
})
