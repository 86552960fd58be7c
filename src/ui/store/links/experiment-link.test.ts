// @slow
import { expect, test } from 'vitest'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { testPage } from '../../../testing/page/page.ts'
import { experimentStep, isAtResult, isRevealed, passedViolationNs } from '../changes/experiment.ts'
import { listHere } from '../pictures/experiment-focus.ts'
import { showEvent } from '../playback/experiment-playback.ts'
import { linkOf, readLink } from './link.ts'

test('a released link to a result opens it at its instant, although the picture now goes on', async () => {
  const link =
    '#s=1p.lamport-clocks@1!do=11ms:lose:P3/message.1!seed=2134!t=14131000!step=rules!experiment=2!print=eec3.0503.k1z92y'
  const { act, state } = testPage()
  await act((s) => s.openRun(readLink(link, libraryDocument).opening))
  expect(state().cursor.time).toBe(14131000)
  expect(experimentStep(state()).title).toBe('The message is lost, but the clock condition holds')
  expect(experimentStep(state()).picture.to.time).toBeGreaterThan(14131000)
  expect(isAtResult(state())).toBe(true)
})

test('a released link to an instant after a violation says when the violation was', async () => {
  const link =
    '#s=1p.leader-election@2!do=60ms:crash:P5!do=93ms:reboot:P5!seed=44!t=153000000!step=winner!experiment=3!print=0268.374a.x1x538'
  const { act, state } = testPage()
  await act((s) => s.openRun(readLink(link, libraryDocument).opening))
  const { to } = experimentStep(state()).picture
  expect(to.time).toBeLessThan(153000000)
  expect(passedViolationNs(state())).toBe(to.time)
  expect(passedViolationNs({ ...state(), cursor: to })).toBeUndefined()
})

test('a link keeps the result on screen after a click on an earlier event', async () => {
  const link =
    '#s=1p.mutual-exclusion@1~algorithm=central~bug=always-grant~entries:3!do=9.2ms:call:P3:request!seed=22!t=22000000!step=problem!mainSeed=1!experiment=3!print=d407.1b17!main=entries:3!with=entries:3.hs875d'
  const [sender, recipient] = [testPage(), testPage()]
  await sender.act((s) => s.openRun(readLink(link, libraryDocument).opening))
  await sender.act((s) => showEvent(sender.store, listHere(s)[0].at))
  await recipient.act((s) => s.openRun(readLink(linkOf(sender.state()), libraryDocument).opening))
  for (const { state } of [sender, recipient])
    expect([isAtResult(state()), isRevealed(state())]).toEqual([false, true])
})
