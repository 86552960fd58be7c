import { expect, test } from 'vitest'
import { textsOfSlide } from '../../testing/library/stage-texts.ts'
import { metricsOf, testExtremes } from '../../testing/runs/scenario-tests.ts'
import { document } from './scenarios/eden-ejects/document.ts'

testExtremes(document)

test.each([
  [{}, 2],
  [{ checkpoint: 'each' }, 3],
  [{ checkpoint: 'never' }, 0],
  [{ moveAfter: 3 }, 3],
])('with %j it recovers %d of 3 messages', (parameters, recovered) => {
  expect(metricsOf(document, parameters)).toMatchObject({
    lettersRecovered: recovered,
    lettersLost: 3 - recovered,
    incarnations: 1,
  })
})

test('the checkpoint survives a reboot of the checksite', () => {
  expect(
    metricsOf(document, {}, [{ time: 2e9, action: 'reboot', target: 'K' }]).lettersRecovered,
  ).toBe(2)
})

test.each(['answer to recovered', 'reactivated', 'durable', 'takeaway'])(
  '%s: a reactivation is drawn with the invocation that causes it, and the state that it loads',
  async (slide) => {
    const texts = (await textsOfSlide('eden-ejects', slide)).split(' | ')
    expect(texts).toEqual(expect.arrayContaining(['READ at H2', 'STATE', 'activate']))
  },
)
