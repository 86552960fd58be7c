import type { AppState } from './app-state.ts'
import { INITIAL_VALUES, resetFor } from './fields.ts'
import { firstTheme } from './first-theme.ts'
import { readPreference } from './memory.ts'

export const NEW_SCENARIO: Partial<AppState> = { ...resetFor('opening'), screen: 'scenario' }

export const initialState = (): AppState => ({
  ...INITIAL_VALUES,
  theme: firstTheme(),
  singleKeys: readPreference('single-keys') !== 'off',
})
