import { expect, test } from 'vitest'
import { newProtocol } from '../../scenario/document/templates/new-protocol.ts'
import { ownCopy } from './own-copy.ts'

const step = (id, more = {}) => ({ id, at: { ms: 1 }, title: id, text: 'Text.', ...more })
const LESSON = {
  id: 'counter',
  title: 'A counter',
  protocolDisplay: 'show(Server, "total")',
  invariants: ['at_most_once'],
  runs: [{ id: 'eager', title: 'Eager', overrides: { mode: 'b' } }],
  story: [step('one'), step('two', { run: 'eager' }), step('three')],
}
const WITH_MODE = `${newProtocol}mode = param("mode", ["a", "b"])\n`
const ids = ({ story }) => story.map(({ id }) => id)

test('keeps a lesson that still fits', () => {
  const { document } = ownCopy(LESSON, WITH_MODE)
  expect(ids(document)).toEqual(['one', 'two', 'three'])
  expect(document.title).toBe('A counter')
})

test('drops only the parts that no longer load', () => {
  const { document } = ownCopy(LESSON, newProtocol.replace('at_most_once', 'once'))
  expect(ids(document)).toEqual(['one', 'three'])
  expect(document.invariants).toBeUndefined()
  expect(document.protocolDisplay).toBe(LESSON.protocolDisplay)
})

test('reports an error of the code with its place', () => {
  const { problem } = ownCopy(LESSON, newProtocol.replace('self.number = 1', 'self.number = one'))
  expect(problem).toMatchObject({ line: 9, column: 22, endColumn: 25 })
})

test('reports a mistake in the arguments of a stage with its line', () => {
  expect(ownCopy({}, `${newProtocol}stage("circle", [])`).problem).toEqual({
    line: newProtocol.split('\n').length,
    message: expect.stringMatching(/^stage: layout/),
  })
})
