/** Collects each scenario's test-settings.ts for the tests that cover the whole library. */
import type { TestSettings } from './settings.ts'

const files = import.meta.glob<TestSettings>('../../systems/*/scenarios/*/test-settings.ts', {
  eager: true,
  import: 'settings',
})

export const SETTINGS = new Map(
  Object.entries(files).map(([path, settings]) => [path.split('/').at(-2)!, settings]),
)

export const OTHER_ANSWERS = [...SETTINGS].flatMap(([id, { otherAnswers }]) =>
  otherAnswers.map((each) => ({ id, ...each })),
)
