// @slow
import { expect, test } from 'vitest'
import { libraryDocument } from '../../../../scenario/registry/catalogue.ts'
import { signLink } from '../../../../sharing/links/signed.ts'
import { panelsOf } from '../../../../testing/library/lesson-pages.ts'
import { pageUser } from '../../../../testing/page/page-user.ts'
import { pictureRuns } from '../../../store/pictures/step-focus.ts'
import { plainWords } from './words.ts'

test('a duplicate is told as a second copy, on its way and when it arrives', async () => {
  const { follow, act, state } = pageUser()
  const { revision } = libraryDocument('raft-election')
  const words = () => plainWords(panelsOf({ runs: pictureRuns(state()) }))
  await follow(signLink(`p.raft-election@${revision}!practice=request-twice`))
  expect(words()).toContain('A second copy of RequestVote(1) from S1 is on its way to S2.')
  await act((s) => s.reveal())
  expect(words()).toContain('RequestVote(1) from S1 reaches S2 (a second copy).')
})
