import { existsSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { readSystems } from '../../../scripts/lib/systems.mjs'

const withScenarios = readSystems().filter(({ scenarios }) => scenarios.length > 0)

test.each(withScenarios)('systems/$name has a library.test.ts', ({ name, folder }) => {
  const file = `${folder}/library.test.ts`
  expect(existsSync(file) ? readFileSync(file, 'utf8') : '').toContain(`testSystem('${name}')`)
})
