import { lowers, outage, raises, type TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  otherAnswers: [
    { prediction: 'silent', parameters: { restart: 'announced' }, answer: /version 2/ },
  ],
  byHand: [
    {
      parameters: { policy: 'time-out' },
      faults: [
        '1s:call:W1:open',
        '2s:call:W1:close',
        '100s:call:W1:open',
        '101s:call:W1:close',
        '103s:call:W1:open',
      ],
    },
  ],
  outage: [
    outage(['0ms:crash:F'], {
      staleReads: 0,
      validationFrames: 0,
      callbacksBroken: 0,
      openMs: null,
      filesOpened: 0,
      storeMs: null,
      worstOpen: { text: 'failed' },
    }),
    outage(['3s:wreck:F/disk'], {
      staleReads: 0,
      validationFrames: 0,
      callbacksBroken: 'lower',
      openMs: 'higher',
      filesOpened: 'lower',
      storeMs: { notHealth: 'of the successful store' },
      worstOpen: { text: 'failed' },
    }),
  ],
  causes: [
    lowers('staleReads', 'callbacks prevent stale reads', {
      without: { parameters: { policy: 'none' } },
    }),
    lowers('validationFrames', 'callbacks save validations', {
      without: { parameters: { policy: 'check-on-open' } },
    }),
    raises('staleReads', 'a silent restart causes stale reads', {
      with: { parameters: { restart: 'silent' } },
      without: { parameters: { restart: 'announced' } },
    }),
    raises('staleReads', 'a partition loses an invalidation', {
      with: { faults: ['1500ms:cut:cable=95'] },
      without: { faults: [] },
    }),
    lowers('staleReads', 'a time to live bounds staleness', {
      with: { parameters: { policy: 'time-out', timeoutSeconds: 1 } },
      without: { parameters: { policy: 'none' } },
    }),
    lowers('storeMs', 'parallel invalidations share one timeout', {
      factor: 2.5,
      with: {
        parameters: { fanOut: 'parallel', workstations: 6, opens: 0 },
        faults: ['1500ms:cut:cable=95'],
      },
      without: { parameters: { fanOut: 'sequential' } },
    }),
  ],
}
