/** However long a migration takes, and however it ends, a Send that it has kept open is executed once and ends. */
import { expect, test } from 'vitest'
import { parseFault } from '../../../many-runs/search/mutants.ts'
import { mover } from '../../../systems/migration/model/mover.ts'
import { processMigration } from '../../../systems/migration/scenarios/process-migration/document.ts'
import { runPrograms } from '../../../testing/runs/programs.ts'
import { records, trial } from '../../../testing/runs/trial.ts'
import { Kind, SendResult } from '../../trace/kinds.ts'
import { Allocate, Delay, message, Note, Receive, Reply, Request, Send } from '../api.ts'

const MS = 1e6
const SMALL = { addressSpaceKB: 64, workingSetKB: 32 }
const MOVING = {
  kilobytes: 64,
  method: 'freeze-and-copy',
  roundsMax: 3,
  pauseNs: 0,
  oldCopy: 'deleted',
  inDoubt: 'asks',
  rest: true,
  answers: true,
  stateNs: 14 * MS,
  eachNs: 9 * MS,
}

/** The lesson's machines migrate this guest, which is frozen at about 300 ms and resumes at about 590 ms. */
function migrating(guest, others, faults, happens = 'nothing') {
  const processes = processMigration.processes.filter(
    ({ name }) => name !== 'client' && name !== 'mover',
  )
  const switches = processMigration.switches.map((each) => ({
    ...each,
    default: { ...SMALL, happens }[each.key] ?? each.default,
  }))
  const moves = (pidOf) =>
    mover({ ...MOVING, taker: pidOf('New.taker'), room: pidOf('New.room') }, {}, [
      {
        name: 'counter',
        program: 'guest',
        user: 1,
        *create() {
          yield* Allocate(64 * 1024)
          yield* guest(pidOf)
          yield* Receive()
        },
      },
    ])
  return runPrograms(
    { ...processMigration, switches, processes, checks: [] },
    { 'Old.mover': moves, ...others },
    { interventions: faults.map(parseFault) },
  ).notes
}

function* call(to) {
  yield* Delay(250 * MS)
  yield* Note((yield* Send(to, message(Request.areYouAlive))).result)
}

function* serve(ms) {
  for (;;) {
    const { from } = yield* Receive()
    yield* Note('executed')
    yield* Delay(ms * MS)
    yield* Reply(message(0), from)
  }
}

test('the old copy puts a client off until the new copy’s cached reply has expired', () => {
  const faults = [
    '700ms:lose:*HERE.1@Old',
    '782ms:lose:C.client/send*/REPLY.1',
    '900ms:isolate:New',
    '3s:heal:cable',
  ]
  const { trace, summary } = trial(processMigration, {
    parameters: { ...SMALL, happens: 'word-lost' },
    interventions: faults.map(parseFault),
  })
  const results = records(trace, Kind.sendClose, /^C\.client/).map((i) => trace.a(i))
  expect(results).toContain(SendResult.serverLost)
  expect(summary.violations).toEqual([])
})

test('a client on the old host asks only after the cached reply has expired', () => {
  function* client(pidOf) {
    const found = yield* Send(pidOf('Old.mover'), message(Request.areYouAlive))
    yield* call(found.message.value)
  }
  const notes = (faults) => migrating(() => serve(400), { 'Old.near': client }, faults)
  expect(notes([])).toEqual(['executed', 'replied'])
  expect(notes(['587.3ms:isolate:New', '3s:heal:cable'])).toEqual(['executed', 'serverLost'])
})

test('the guest’s reply reaches its old copy, and the new one resumes much later', () => {
  const notes = (faults) =>
    migrating((pidOf) => call(pidOf('C.slow')), { 'C.slow': () => serve(340) }, faults)
  expect(notes([])).toEqual(['executed', 'replied'])
  expect(notes(['586ms:pause:New=1500000'])).toEqual(['executed', 'serverLost'])
})

test('after a failed migration, a full pool leaves the guest’s silent request alone', () => {
  function* holder() {
    const [first, second] = [yield* Receive(), yield* Receive()]
    for (const { from } of [first, second]) yield* Reply(message(0), from)
  }
  const later = (ms, to) =>
    function* (pidOf) {
      yield* Delay(ms * MS)
      yield* Send(pidOf(to), message(Request.areYouAlive))
    }
  const crowd = Array.from({ length: 9 }, (_, i) => [
    `C.other${i}`,
    later(3000 + 3 * i, 'Old.quick'),
  ])
  const others = {
    'Old.holder': holder,
    'Old.releaser': later(5000, 'Old.holder'),
    'Old.quick': () => serve(0),
    ...Object.fromEntries(crowd),
  }
  const notes = migrating((pidOf) => call(pidOf('Old.holder')), others, [], 'call-lost')
  expect(notes).toEqual([...crowd.map(() => 'executed'), 'replied'])
})
