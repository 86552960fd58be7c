import { describe, expect, test } from 'vitest'
import { ask, Migrant, MS, notesOf, serve, until } from '../../../testing/runs/timed-programs.ts'
import * as calls from '../api.ts'

const { Delay, message, Note, Receive, Reply } = calls

describe('with extermination, a client’s reboot', () => {
  const EXTERMINATES = { orphanExtermination: 'on' }
  const numbered = (to) => {
    let boots = 0
    return function* (pidOf) {
      yield* Delay(50 * MS)
      yield* ask(to(pidOf), ++boots)
    }
  }

  test('aborts its work at a guest that has since migrated', () => {
    const guest = new Migrant()
    function* computes() {
      for (;;) {
        const { from, message: request } = yield* Receive()
        if (request.value === 1) yield* Note(`finished: ${yield* calls.Compute(2000 * MS)}`)
        yield* Reply(message(0), from)
      }
    }
    const programs = {
      ...guest.moves({ freezeMs: 70, adoptMs: 80, removeMs: 95 }, computes),
      'A.client': numbered(() => guest.pid),
    }
    const faults = ['0ms:isolate:New', '60ms:heal:cable', '120ms:reboot:A']
    expect(notesOf(programs, faults, EXTERMINATES)).toEqual(['finished: false', '2: replied'])
  })

  test('leaves its entry in a filter that survives the server’s reboot', () => {
    const programs = { 'S.server': serve, 'A.client': numbered((pidOf) => pidOf('S.server')) }
    const faults = ['0ms:delay:A.client/send1/SEND.1=700000', '200ms:reboot:A', '400ms:reboot:S']
    const notes = notesOf(programs, faults, { ...EXTERMINATES, duplicateTable: 'kept' })
    expect(notes).toEqual(['executes 1', '1: replied', 'executes 2', '2: replied'])
  })

  test('spares the work for another client, who has asked before', () => {
    let boots = 0
    const programs = {
      *'S.server'() {
        for (;;) {
          const { from, message: request } = yield* Receive()
          if (request.value !== 3) continue
          yield* Note(`finished: ${yield* calls.Compute(2000 * MS)}`)
          yield* Reply(message(0), from)
        }
      },
      'S.other': serve,
      *'A.client'(pidOf) {
        yield* ask(pidOf('S.server'), 1)
        yield* until(1000)
        yield* ask(pidOf('S.server'), 3)
      },
      *'B.client'(pidOf) {
        yield* until(900)
        yield* ask(pidOf(boots++ === 0 ? 'S.server' : 'S.other'), 2)
      },
    }
    const faults = ['50ms:isolate:A', '800ms:heal:cable', '1200ms:reboot:B']
    expect(notesOf(programs, faults, EXTERMINATES)).toContain('finished: true')
  })
})
