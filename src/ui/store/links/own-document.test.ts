// @slow
// @isolated: the reader of a link's own document stays loaded once any test has used it.
import { expect, test } from 'vitest'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import { encodeLink } from '../../../sharing/links/link.ts'
import { USUAL_VIEW } from '../../../sharing/links/state.ts'
import { exchange } from '../../../testing/runs/trial.ts'
import { readLink } from './link.ts'

test('a link with a document in it waits for what reads it', async () => {
  const document = exchange(1)
  const inputs = defaultInputs(document)
  const cursor = { time: 0, ordinal: -1 }
  const link = encodeLink({ inputs, document, cursor, selection: null, view: USUAL_VIEW })
  const read = readLink(link, () => undefined)
  expect(read).toBeInstanceOf(Promise)
  expect(await read).toMatchObject({ ok: true, opening: { authored: true } })
  expect(readLink(link, () => undefined)).toMatchObject({ ok: true })
})
