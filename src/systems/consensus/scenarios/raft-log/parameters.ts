import {
  byHandParameter,
  choiceParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('bug', 'Bug', {
    description: 'Each bug removes one rule of Raft. Most need faults to show, which Check finds.',
    values: {
      none: 'none',
      'no-check': 'no consistency check',
      'no-repair': 'the leader never steps back',
      'no-restriction': 'no election restriction',
      'old-terms': 'entries of old terms commit by count',
      'log-lost': 'the log is not saved',
      'no-filter': 'a repeated request is applied again',
      'local-reads': 'reads bypass the log',
    },
  }),
  choiceParameter('servers', 'Servers', {
    description: 'The cluster has this many servers. More than half of them form a majority.',
    values: { 3: '3', 5: '5' },
  }),
  {
    ...byHandParameter({ added: [] }),
    says: 'By hand, clients wait until you ask them, and election timeouts last 150 to 300 ms, so that you can fire one first.',
  },
  choiceParameter('retry', 'Automatic retries', {
    description:
      'A client resends a request that is not answered in 25 ms, or in 60 ms on the slow network. Otherwise it waits until you fire its timer.',
    added: [],
  }),
  choiceParameter('skipPending', 'Skip pending requests', {
    description:
      'A leader ignores a resent request that it has appended in its term and not yet committed. Otherwise it appends the request again.',
    values: { off: 'off', on: 'on' },
    added: [],
  }),
  choiceParameter('network', 'Network', {
    description:
      'On the fast network, a message takes 1 to 2 ms, and a leader sends a heartbeat every 10 ms. On the slow one, these times are 8 to 12 ms and 75 ms, and election timeouts last 150 to 300 ms.',
    values: { fast: 'fast', slow: 'slow' },
    added: [],
  }),
]
