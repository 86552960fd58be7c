/** Opens a file that holds a scenario's text. */
import type { StoreApi } from 'zustand/vanilla'
import { withoutFence } from '../../../scenario/document/loading/input-file.ts'
import { systemIn } from '../../../scenario/text/parse.ts'
import { isTextFile } from '../../../scenario/text/text-file.ts'
import { encodingProblem } from '../../site/loading/encoding-problem.ts'
import { gallery } from '../../site/loading/library.ts'
import type { Input } from '../../site/loading/read-files.ts'
import type { Store } from '../../store/app-state.ts'
import { openImported } from './opening.ts'
import { resolveInPage } from './resolving.ts'
import { withText } from './scenario-text.ts'

async function open(store: StoreApi<Store>, name: string, text: string): Promise<void> {
  const { notify } = store.getState()
  const whole = await resolveInPage(text)
  // A text with a mistake opens in its empty Sandbox, where it can be corrected.
  const shown = whole.ok ? whole : await resolveInPage(`system ${systemIn(text)}`)
  const problem = whole.ok ? '' : whole.problems[0]?.sentence
  if (!shown.ok) return notify({ sentence: `${name} cannot be opened. ${problem}` })
  const { document, resolution } = shown
  const ownScenario = withText(
    withText({ title: '', instructions: '' }, shown.text, resolution),
    text,
  )
  await openImported(store, document, { inputs: resolution.main.inputs, ownScenario })
  if (problem) notify({ sentence: `${name} is open, but it cannot run yet. ${problem}` })
}

/** Returns false if the file is of another kind. */
export async function openTextFile(store: StoreApi<Store>, input: Input): Promise<boolean> {
  const text = withoutFence(input.text).replace(/\r\n?/g, '\n')
  const lessons = gallery.map(({ id }) => id)
  if (!isTextFile(input.name, text, lessons)) return false
  const refuse = (reason: string): void =>
    store.getState().notify({ sentence: `${input.name} cannot be opened. ${reason}` })
  const problem = input.bytes && encodingProblem(input.bytes)
  if (problem) refuse(problem)
  else await open(store, input.name, text).catch(({ message }: Error) => refuse(message))
  return true
}
