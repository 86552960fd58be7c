import { expect, test } from 'vitest'
import { rules } from './rules.ts'

test('prints the rules of the run, and on request who follows them', async () => {
  const { text } = await rules(['lost-reply', '--set', 'duplicateTable=off'])
  expect(text).toMatch(/^The client\n {2}1 {2}Make one call at a time/m)
  expect(text).toContain('  6  Execute a request whenever it comes. [changed]\n')
  expect(text).not.toContain('follows')
  const { roles, followed } = JSON.parse((await rules(['lost-reply', '--followed', '--json'])).text)
  expect(roles[1].rules[2]).toMatchObject({ id: 'filter', number: 8, isChanged: false })
  expect(followed.at(-2)).toMatchObject({ machine: 'S', rule: 8 })
})

test('says that a scenario has no rules', async () => {
  await expect(rules(['message-exchange'])).rejects.toThrow(/states no rules/)
})
