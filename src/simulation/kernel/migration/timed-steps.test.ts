/** Migrations whose steps are taken at chosen times, with the kernel's own calls. */
import { describe, expect, test } from 'vitest'
import { ask, Migrant, MS, notesOf, serve, until } from '../../../testing/runs/timed-programs.ts'
import * as calls from '../api.ts'
import { groupOf } from '../process/pid.ts'

const { Delay, Receive } = calls
const TEAM = groupOf(0, 1)

describe('a Send that the old copy has put off for seconds is executed once', () => {
  const LONG = { freezeMs: 240, adoptMs: 245, removeMs: 3020 }
  const FAULTS = [
    '0ms:lose:*HERE.1',
    '0ms:lose:C.client/send1/REPLY.1',
    '260ms:isolate:New',
    '3s:heal:cable',
  ]

  test('although its receiver has just resumed from another freeze', () => {
    const guest = new Migrant()
    const programs = {
      ...guest.moves(LONG),
      *'New.freezer'() {
        yield* guest.freeze(2500)
        yield* guest.at(2600, 'thaw')
      },
      *'C.client'() {
        yield* until(250)
        yield* ask(guest.pid)
      },
    }
    expect(notesOf(programs, FAULTS)).toEqual(['executes 1', '1: serverLost'])
  })

  test('also if it went to a group', () => {
    function* member() {
      yield* calls.JoinGroup(TEAM)
      yield* serve()
    }
    function* client() {
      yield* until(250)
      yield* ask(TEAM)
    }
    const programs = { ...new Migrant().moves(LONG, member), 'C.client': client }
    expect(notesOf(programs, FAULTS)).toEqual(['executes 1', '1: noAnswer'])
  })
})

test('a Forward that the sender’s old copy has followed is not executed again', () => {
  function* client(pidOf) {
    yield* until(50)
    yield* ask(pidOf('F.front'))
  }
  const programs = {
    ...new Migrant().moves({ freezeMs: 100, adoptMs: 110, resumeMs: 1100, removeMs: 1200 }, client),
    *'F.front'(pidOf) {
      const { from, message: request } = yield* Receive()
      yield* Delay(80 * MS)
      yield* calls.Forward(request, from, pidOf('W.worker'))
    },
    'W.worker': serve,
  }
  const notes = notesOf(programs, ['1000ms:isolate:W', '1300ms:heal:cable'])
  expect(notes).toEqual(['executes 1', '1: serverLost'])
})

test('the new host ignores a late copy of a request that its sender has long finished', () => {
  const guest = new Migrant()
  const programs = {
    ...guest.moves({ freezeMs: 200, adoptMs: 250, removeMs: 270 }),
    'Old.other': serve,
    *'C.client'(pidOf) {
      yield* until(50)
      yield* ask(guest.pid)
      yield* ask(pidOf('Old.other'), 2)
    },
  }
  const notes = notesOf(programs, ['0ms:delay:C.client/send1/SEND.1=300000'])
  expect(notes).toEqual(['executes 1', '1: replied', 'executes 2', '2: replied'])
})

test('a short freeze only delays a client that probes', () => {
  const guest = new Migrant()
  const programs = {
    ...guest.moves({ freezeMs: 100, adoptMs: 200, removeMs: 220 }),
    *'C.client'() {
      yield* until(150)
      yield* ask(guest.pid)
    },
  }
  expect(notesOf(programs, [], { liveness: 'probe' })).toEqual(['executes 1', '1: replied'])
})

test('a late packet from its former host does not make a frozen guest seem gone', () => {
  const guest = new Migrant()
  const asksAt = (ms, value) =>
    function* () {
      yield* until(ms)
      yield* ask(guest.pid, value)
    }
  const programs = {
    ...guest.moves({ freezeMs: 200, adoptMs: 250, removeMs: 260 }),
    *'New.freezer'() {
      yield* guest.freeze(500)
      yield* guest.at(2000, 'thaw')
    },
    'New.client': asksAt(50, 1),
    'C.other': asksAt(550, 2),
  }
  expect(notesOf(programs, ['0ms:hold:New.client/send1/REPLY.1=600000'])).toContain('2: replied')
})

test.each([1, 3, 4, 5])('sixteen emigrants on %i hosts all keep their identifiers', (hosts) => {
  const guests = Array.from({ length: 16 }, () => new Migrant())
  const given = []
  function* origin() {
    for (const guest of guests) yield* guest.start()
    for (const [i, guest] of guests.entries()) {
      yield* guest.freeze(200 + 20 * i)
      yield* guest.at(215 + 20 * i, 'remove')
    }
    for (let i = 0; i < 40; i++) {
      const next = new Migrant()
      yield* next.start()
      yield* Delay((i === 0 ? 3000 : 1) * MS)
      given.push(next.pid)
      yield* calls.ClearEnvironment(next.pid)
    }
  }
  const takers = Array.from({ length: hosts }, (_, host) => [
    `N${host}.manager`,
    function* (pidOf) {
      for (let i = host; i < guests.length; i += hosts)
        yield* guests[i].arrive(pidOf(`N${host}.manager`), 205 + 20 * i)
    },
  ])
  notesOf({ 'Old.manager': origin, ...Object.fromEntries(takers) })
  expect(new Set(given).size).toBe(16)
  expect(guests.filter(({ pid }) => given.includes(pid))).toEqual([])
})
