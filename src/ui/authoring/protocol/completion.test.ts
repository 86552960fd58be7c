import { expect, test } from 'vitest'
import { newProtocol } from '../../../scenario/document/templates/new-protocol.ts'
import { loadProtocol } from '../../../simulation/protocol/load.ts'
import { DECORATORS, FUNCTIONS, MEMBERS, optionsAt } from './completion.ts'

function offered(typed: string): string[] {
  const [before, after] = newProtocol.split('self.total += 1')
  return optionsAt(before + typed + after, before.length + typed.length).map(({ label }) => label)
}

test('offers the members of the class around the cursor, and no others', () => {
  expect(offered('self.')).toEqual(expect.arrayContaining(['send', 'total', 'last', 'on_add']))
  expect(offered('self.')).not.toContain('done')
})

test('offers names, messages and nothing in a comment', () => {
  expect(offered('x = ')).toEqual(expect.arrayContaining(['Client', 'number', 'nodes', 'len']))
  expect(offered('self.send(sender, "')).toEqual(['added', 'add'])
  expect(offered('# ')).toEqual([])
})

test('every name of the API that it offers exists', () => {
  const names = [...FUNCTIONS, ...DECORATORS].map(({ label }) => label)
  const members = MEMBERS.map(({ label, detail }) => `self.${label}${detail && '()'}`)
  const protocol = `class A(Node):\n    def start(self):\n        x = [${[...names, ...members]}]\n`
  expect(() => loadProtocol({ protocol })).not.toThrow()
})
