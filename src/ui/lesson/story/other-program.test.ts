import { expect, test } from 'vitest'
import { otherProgram } from '../../../scenario/document/other-program.ts'
import { withMakefile } from '../../../systems/make/intake/own-makefile.ts'
import { parallelMake } from '../../../systems/make/scenarios/parallel-make/document.ts'

test('from the lesson’s program to Lua, and back', () => {
  expect(otherProgram(parallelMake, {})).toMatchObject({ value: 'lua', label: 'Lua, 26 sources' })
  expect(otherProgram(parallelMake, { program: 'lua' })).toMatchObject({ value: 'lesson' })
})

test('a makefile of one’s own has no other', () => {
  const own = withMakefile(parallelMake, 'a: a.c\n\tcc a.c')
  expect(own.ok && otherProgram(own.document, {})).toBe(null)
})
