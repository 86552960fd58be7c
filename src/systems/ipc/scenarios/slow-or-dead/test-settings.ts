import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'packet' },
  otherAnswers: [
    { prediction: 'executed', parameters: { world: 'dead-before' }, answer: /^Never/ },
  ],
  outage: [
    {
      parameters: { liveness: 'reply-pending' },
      faults: ['500ms:crash:S'],
      expected: {
        executions: 0,
        falseSuspicions: 0,
        orphanCpuMs: 0,
        replyPendingFrames: 'lower',
        clientOutcomeState: { text: 'maybe-executed' },
        detectionMs: { notHealth: 'measures the failure itself' },
        retransmissions: { notHealth: 'a slow server causes them too' },
      },
    },
  ],
  causes: [
    {
      claim: 'REPLY-PENDING prevents the false suspicion',
      metric: 'falseSuspicions',
      effect: 'lowers',
      with: { parameters: { liveness: 'reply-pending' } },
      without: { parameters: { liveness: 'bare-timeout' } },
    },
    {
      claim: 'probes prevent the false suspicion',
      metric: 'falseSuspicions',
      effect: 'lowers',
      with: { parameters: { liveness: 'probe' } },
      without: { parameters: { liveness: 'bare-timeout' } },
    },
    {
      claim: 'extermination stops the orphan',
      metric: 'orphanCpuMs',
      effect: 'lowers',
      factor: 2,
      with: { parameters: { world: 'client-dies', liveness: 'reply-pending' } },
      without: { parameters: { orphanExtermination: 'off' } },
    },
  ],
}
