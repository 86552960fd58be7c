import { readFileSync } from 'node:fs'
import { expect, onTestFinished, test } from 'vitest'
import { Check } from '../../../many-runs/search/check.ts'
import { LIMITS } from '../../../scenario/document/limits.ts'
import { pageUser } from '../../../testing/page/page-user.ts'
import { documentFrom } from '../../../testing/protocols/planted.ts'
import { RunStory, Verdict } from '../../authoring/protocol/run-story.tsx'
import { showOutcome } from '../../authoring/protocol/use-check.ts'
import { linkContents } from '../../teaching/share/share-dialog.tsx'
import { linkOf } from './link.ts'
import './own-document.ts'

test('a counterexample with too many faults for a link is shown, and its address keeps the code', async () => {
  // With the real limit, Check would take a minute to shrink the faults.
  const { actions } = LIMITS
  onTestFinished(() => void Object.assign(LIMITS, { actions }))
  Object.assign(LIMITS, { actions: 5 })
  const reason = 'This run does not fit in a link: it has 6 faults, and the limit is 5.'
  const document = documentFrom(readFileSync('src/testing/fixtures/many-faults.py', 'utf8'))
  const { store, state, act, open, text, follow } = pageUser()
  await open(document, { authored: true })
  await act((s) => s.setParameter('limit', '5'))
  const { found } = new Check(document, state().inputs).result(100, 0)
  await act((s) => s.change(found.inputs))
  await act(() => showOutcome(store))
  expect(text(Verdict, { run: state().run, found })).toContain('Violated: Few errors.')
  const story = text(RunStory, { run: state().run, found })
  expect(story).toContain('Your faults (6)')
  expect(story).toContain(reason)
  expect(linkContents(state(), false, false)).toContain(reason)
  await follow(linkOf(state()))
  expect(linkContents(state(), false, false)).toBe(
    'The link holds the scenario, its parameters and faults, and the instant.',
  )
  expect(state().document.protocol).toBe(document.protocol)
  expect(text(Verdict, { run: state().run })).toBe('This run violates no invariant.')
})
