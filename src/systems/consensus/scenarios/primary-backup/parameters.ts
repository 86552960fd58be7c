import {
  byHandParameter,
  choiceParameter,
  is,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

const rule = (key: string, label: string, description: string): Parameter =>
  choiceParameter(key, label, { description })

export const parameters: readonly Parameter[] = [
  {
    ...rule(
      'acknowledge',
      'Keep an unacknowledged view',
      'The view server leaves a view only after its primary has acknowledged it.',
    ),
    usedWhen: [is('failover', 'on')],
  },
  rule(
    'transfer',
    'State transfer',
    'The primary of a new view copies its state to the backup before it serves clients.',
  ),
  rule('fencing', 'Fencing', 'A server rejects an operation that was forwarded in another view.'),
  choiceParameter('reads', 'Reads', {
    description: 'The primary either forwards a read like a write, or answers from its own copy.',
    values: { forwarded: 'forwarded to the backup', local: 'answered locally' },
  }),
  rule(
    'filter',
    'Duplicate filter',
    'A server answers a repeated request with its saved reply, and does not execute it again.',
  ),
  rule('failover', 'View changes', 'The view server replaces a server whose pings have stopped.'),
  byHandParameter({ added: [] }),
  choiceParameter('retry', 'Automatic retries', {
    description:
      'A client asks for the view and resends a request that is not answered in 20 ms. Otherwise it waits until you fire its timer.',
    added: [],
  }),
  choiceParameter('serials', 'Save the serial numbers', {
    description:
      'A client keeps the number of its last request on disk. Otherwise its requests after a restart look like duplicates.',
    values: { off: 'off', on: 'on' },
    added: [],
  }),
  choiceParameter('replication', 'Replication', {
    description:
      'The primary answers a write either after its backup’s ACK, or as soon as it has forwarded it. In both cases, it forwards the next request only after that ACK.',
    values: { synchronous: 'synchronous', asynchronous: 'asynchronous' },
    added: [],
  }),
]
