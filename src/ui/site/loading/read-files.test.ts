import { expect, test } from 'vitest'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { testPage } from '../../../testing/page/page.ts'
import { openFile } from './open-file.ts'
import { readChosen } from './read-files.ts'

test('the gallery refuses a text in Windows-1252', async () => {
  const bytes = Buffer.from('title Café\nsystem lost-reply\n', 'latin1')
  const { store } = testPage()
  await openFile(store, libraryDocument, await readChosen([new File([bytes], 'a.txt')]))
  expect(store.getState().notice.sentence).toBe(
    'a.txt cannot be opened. The text is not in UTF-8. Save it again with that encoding.',
  )
})
