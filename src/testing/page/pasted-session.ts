/** Gives a Sandbox the actions of a text, as if its user had made them one by one. It does not become a scenario. */
import { expect } from 'vitest'
import { resolveInPage } from '../../ui/authoring/own-scenario/resolving.ts'
import { changeRun } from '../../ui/store/modes/change-run.ts'

export async function pasteSession({ store, state, act }, text: string) {
  const answer = await resolveInPage(text, state())
  expect(answer.problems).toBeUndefined()
  await act(() => changeRun(store, answer.resolution.main.inputs))
  await act((s) => s.toEnd())
}
