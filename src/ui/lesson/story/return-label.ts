import type { AppState } from '../../store/app-state.ts'
import type { Mode } from '../../store/modes/mode.ts'

const DESTINATIONS: Readonly<Record<Mode['kind'], string>> = {
  story: 'the lesson',
  answer: 'the lesson',
  takeaway: 'the lesson',
  experiment: 'your experiment',
  watch: 'your experiment',
  operations: 'the Sandbox',
  account: 'the Sandbox',
  shell: 'the Sandbox',
  map: 'the map',
  challenge: 'the challenge',
  draft: 'your draft',
  code: 'the code',
}

/** A return names its destination, and each destination has one name. */
export const returnLabel = ({ mode }: Pick<AppState, 'mode'>): string =>
  `Back to ${DESTINATIONS[mode.kind]}`
