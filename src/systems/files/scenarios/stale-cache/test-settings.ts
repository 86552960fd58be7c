import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message' },
  otherAnswers: [
    { prediction: 'silent', parameters: { restart: 'announced' }, answer: /version 2/ },
  ],
  outage: [
    {
      faults: ['0ms:crash:F'],
      expected: {
        staleReads: 0,
        validationFrames: 0,
        callbacksBroken: 0,
        openMs: null,
        filesOpened: 0,
        storeMs: null,
      },
    },
    {
      faults: ['3s:wreck:F/disk'],
      expected: {
        staleReads: 0,
        validationFrames: 0,
        callbacksBroken: 'lower',
        openMs: 'higher',
        filesOpened: 'lower',
        storeMs: { notHealth: 'of the successful store' },
      },
    },
  ],
  causes: [
    {
      claim: 'callbacks prevent stale reads',
      metric: 'staleReads',
      effect: 'lowers',
      with: {},
      without: { parameters: { policy: 'none' } },
    },
    {
      claim: 'callbacks save validations',
      metric: 'validationFrames',
      effect: 'lowers',
      with: {},
      without: { parameters: { policy: 'check-on-open' } },
    },
    {
      claim: 'a silent restart causes stale reads',
      metric: 'staleReads',
      effect: 'raises',
      with: { parameters: { restart: 'silent' } },
      without: { parameters: { restart: 'announced' } },
    },
    {
      claim: 'a partition loses an invalidation',
      metric: 'staleReads',
      effect: 'raises',
      with: { faults: ['1500ms:cut:cable=95'] },
      without: { faults: [] },
    },
    {
      claim: 'a time to live bounds staleness',
      metric: 'staleReads',
      effect: 'lowers',
      with: { parameters: { policy: 'time-out', timeoutSeconds: 1 } },
      without: { parameters: { policy: 'none' } },
    },
    {
      claim: 'parallel invalidations share one timeout',
      metric: 'storeMs',
      effect: 'lowers',
      factor: 2.5,
      with: {
        parameters: { fanOut: 'parallel', workstations: 6, opens: 0 },
        faults: ['1500ms:cut:cable=95'],
      },
      without: { parameters: { fanOut: 'sequential' } },
    },
  ],
}
