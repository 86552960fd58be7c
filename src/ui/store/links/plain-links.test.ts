import { expect, test } from 'vitest'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import { library } from '../../../scenario/registry/catalogue.ts'
import { encodeWith } from '../../../sharing/links/link-text.ts'
import { linkTo, scenarioIn } from './plain-links.ts'

test('the link of a card or a challenge is the one that the full encoder writes', () => {
  for (const document of library)
    for (const challenge of [undefined, ...(document.challenges ?? [])]) {
      const link = linkTo(document, challenge)
      expect(link).toBe(
        encodeWith(null, {
          inputs: { ...defaultInputs(document), parameters: challenge?.set ?? {} },
          challenge: challenge?.id,
          cursor: { time: 0, ordinal: -1 },
          selection: null,
          view: { layer: 'message', compare: null },
        }),
      )
      expect(scenarioIn(link)).toBe(document.id)
    }
})
