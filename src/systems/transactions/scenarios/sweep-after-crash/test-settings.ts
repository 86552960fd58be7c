import { lowers, outage, raises, type TestSettings } from '../../../../testing/library/settings.ts'
export const settings: TestSettings = {
  scale: { sessions: 10 },
  otherAnswers: [
    { prediction: 'in-commit', parameters: { failure: 'crash' }, answer: /^All/ },
    { prediction: 'links', parameters: { nodes: 2 }, answer: /^Eight/ },
  ],
  outage: [
    outage(['310ms:destroy:A.manager'], {
      resourcesLeaked: 2,
      cleanupMs: null,
      messagesPerLink: { notHealth: 'It measures work done.' },
      fewestLinkMessages: { notHealth: 'It measures work done.' },
      treeMessages: { notHealth: 'It measures work done.' },
      forcedWrites: { notHealth: 'It measures work done.' },
    }),
  ],
  causes: [
    lowers('resourcesLeaked', 'the transaction cleans up after its owner', {
      without: { parameters: { cleanup: 'off' } },
    }),
    lowers('cleanupMs', 'probes detect the failure', {
      without: { parameters: { detectionSeconds: 10 } },
    }),
    raises('forcedWrites', 'recoverable state needs the log', {
      with: { parameters: { failure: 'none' } },
      without: { parameters: { servers: 3 } },
    }),
    lowers('resourcesLeaked', 'moving the coordinator avoids blocking', {
      with: { parameters: { failure: 'commit', coordinator: 'moved' } },
      without: { parameters: { coordinator: 'at-client' } },
    }),
  ],
}
