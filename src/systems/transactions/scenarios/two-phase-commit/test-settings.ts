import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message' },
  otherAnswers: [
    { prediction: 'restart', parameters: { noVotes: 1 }, answer: /^Nothing/ },
    { prediction: 'blocking', parameters: { transport: 'group' }, answer: /^They commit/ },
  ],
}
