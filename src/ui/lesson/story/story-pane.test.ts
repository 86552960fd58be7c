import { expect, test } from 'vitest'
import { userOf } from '../../../testing/page/page-user.ts'

test('on the way to a linked page, the suggestions of the steps that it passes are not offered', async () => {
  const { column, store } = await userOf('two-phase-commit')
  expect(column()).toContain('Crash P2 now')
  store.setState({ awaitedPage: { step: 'end', isAnswer: true } })
  expect(column()).toContain('Simulating…')
  expect(column()).not.toContain('Crash P2 now')
})
