// @slow
import { expect, test } from 'vitest'
import {
  readExperiment,
  statedReason,
  testReasons,
} from '../../../../testing/experiments/experiment-text.ts'
import { readScreen } from '../../../../testing/experiments/screen-text.ts'
import { staleCache } from './document.ts'

testReasons(
  'stale-cache',
  [
    [
      ['3200ms:crash:F', '3250ms:reboot:F'],
      {},
      /W2 reads the stale v1/,
      /loses its callback table/,
      /F does not warn W2,/,
      /F has promised to report any change/,
    ],
    [
      ['1400ms:isolate:W3'],
      {},
      /W3 reads the stale v0/,
      /F drops W3’s callback, because .* does not answer INVALIDATE/,
      /W3 uses its cached v0/,
    ],
    [
      ['2500ms:crash:F'],
      {},
      /W2 cannot open the file/,
      /must not use its cached v0 unchecked, and F does not answer/,
    ],
    [
      ['4900ms:isolate:W1'],
      {},
      /W1 cannot tell whether its store took effect/,
      /STORE from W1 does not reach F/,
      /W1 gives up storing the file/,
    ],
    [
      ['5500ms:reboot:W2'],
      { policy: 'none' },
      /W2 reads v2/,
      /loses its cache/,
      /W2 fetches the file, because it has no cached copy/,
    ],
    [
      ['3900ms:isolate:W2', '4900ms:heal:cable'],
      { restart: 'announced' },
      /W2 reads the stale v1/,
      /RESTARTED from F does not reach W2/,
      /F does not warn W2,/,
    ],
    [
      ['4500ms:isolate:W2'],
      { policy: 'check-on-open' },
      /W2 cannot open the file/,
      /it must not use its cached v1/,
      statedReason(/at every open/),
      /F does not answer/,
    ],
    [
      ['2000ms:lose:W1.user/send3/SEND.1'],
      {},
      /W1 stores v1/,
      /no reply has come within 100 ms/,
      statedReason(/INVALIDATE has been acknowledged by W2 and W3/),
    ],
    [
      ['3.15790456s:crash:F', '3.901750001s:reboot:F'],
      {},
      /W2 reads the stale v1/,
      /F does not warn W2,/,
    ],
    [
      ['5010ms:crash:W1'],
      {},
      /F stores v2, but W1 is not told/,
      /W1’s whole file has already arrived/,
    ],
    [
      { policy: 'check-on-open' },
      {},
      /Validation frames:/,
      statedReason(/validates its v\d, because .* at every open/),
    ],
    [{ policy: 'time-out' }, {}, /W2 reads the stale v0/, /trusts a copy for 30 s/],
  ],
  { opens: 0, fanOut: 'parallel' },
)

test.each([
  ['W2', 'W1', 'a'],
  ['W1', 'W2', 'b'],
])('if %s closes before %s, the server holds “%s”', async (first, last, text) => {
  const { operations, causes } = await readExperiment(
    staleCache,
    [
      '1s:call:W1:write a',
      '1.1s:call:W2:write b',
      `2s:call:${first}:close`,
      `3s:call:${last}:close`,
      '4s:call:W3:open',
    ],
    { parameters: { byHand: 'on' } },
  )
  expect(operations).toHaveLength(5)
  expect(operations.at(-1)).toBe(`W3 open: done, ${text}`)
  expect(causes).toContain('its store replaces the whole file')
})

test('an open by hand uses the cache that the workload has filled', async () => {
  const { title, causes } = await readExperiment(staleCache, ['2.5s:call:W2:open'], {
    parameters: { opens: 0, policy: 'none' },
  })
  expect(title).toBe('W2 opens the stale v0')
  expect(causes).toContain('W2 uses its cached v0')
})

test('a workstation decides to fetch before the data is sent', async () => {
  const { decisions } = await readExperiment(staleCache, ['0ms:lose:W2.user/send1/REPLY.1'], {
    parameters: { opens: 0 },
  })
  expect(decisions()).toMatch(/W2 fetches the file.*W2 resends FETCH/s)
})

test.each([
  ['1.30740508s:isolate:F', 'W1 cannot open the file'],
  ['3.15790456s:crash:F', 'W3 cannot open the file'],
])('after %s, the headline is the failure, and no mean omits it', async (fault, headline) => {
  const { title, rows } = await readExperiment({ ...staleCache, whatIf: undefined }, [fault], {
    parameters: { opens: 0, fanOut: 'parallel' },
  })
  expect(title).toBe(headline)
  expect(rows).toEqual([])
})

test('the warning about a stale copy uses the names of the picture', async () => {
  const { warnings } = await readScreen(
    'stale-cache',
    ['2.00740404s:isolate:W3', '3s:heal:cable'],
    {
      fanOut: 'parallel',
      opens: 0,
    },
  )
  expect(warnings).toContain('W3 opened v0 of the file, although v1 had been saved.')
})
