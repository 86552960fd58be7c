import { lowers, type TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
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
    lowers('falseSuspicions', 'REPLY-PENDING prevents the false suspicion', {
      with: { parameters: { liveness: 'reply-pending' } },
      without: { parameters: { liveness: 'bare-timeout' } },
    }),
    lowers('falseSuspicions', 'probes prevent the false suspicion', {
      with: { parameters: { liveness: 'probe' } },
      without: { parameters: { liveness: 'bare-timeout' } },
    }),
    lowers('orphanCpuMs', 'extermination stops the orphan', {
      factor: 2,
      with: { parameters: { world: 'client-dies', liveness: 'reply-pending' } },
      without: { parameters: { orphanExtermination: 'off' } },
    }),
  ],
}
