import { expect, test } from 'vitest'
import { ask, notesOf, serve, until } from '../../../testing/runs/timed-programs.ts'
import * as calls from '../api.ts'

test('a thread that is resumed takes the request that has arrived meanwhile', () => {
  let thread = 0
  const programs = {
    *'S.server'() {
      thread = yield* calls.Fork('worker', serve)
      yield* calls.Join(thread)
    },
    *'C.operator'() {
      yield* until(20)
      yield* calls.Suspend(thread)
      yield* until(100)
      yield* calls.Resume(thread)
    },
    *'C.client'(pidOf) {
      yield* until(50)
      yield* ask(pidOf('S.server'))
    },
  }
  expect(notesOf(programs)).toEqual(['executes 1', '1: replied'])
})

test('job control waits for an alien, as a Send does', () => {
  const programs = {
    'S.server': serve,
    'C.client': (pidOf) => ask(pidOf('S.server')),
    *'A.operator'(pidOf) {
      yield* until(100)
      yield* calls.Note((yield* calls.Suspend(pidOf('S.server'))).result)
    },
  }
  expect(notesOf(programs, [], { aliens: 1 })).toEqual(['executes 1', '1: replied', 'replied'])
})
