import {
  byHandParameter,
  choiceParameter,
  is,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('merge', 'Merge rule', {
    description: 'This rule decides what a replica keeps when it receives another replica’s state.',
    values: {
      crdt: 'CRDT (observed-remove set)',
      vectors: 'version vectors',
      lww: 'last writer wins',
    },
  }),
  choiceParameter('removal', 'B removes the milk', {
    description:
      'B removes the milk while A adds tea and C adds eggs. Otherwise there are only additions.',
  }),
  choiceParameter('gossip', 'State is sent', {
    description:
      'A replica either exchanges its state with a random peer every 30 ms, or sends it to all once after each write.',
    values: { periodic: 'periodically (anti-entropy)', once: 'once, after a write' },
  }),
  choiceParameter('tombstones', 'Tombstones', {
    description:
      'The CRDT records each removal. Without tombstones, a replica simply deletes the addition.',
    usedWhen: [is('merge', 'crdt')],
  }),
  byHandParameter({ added: [] }),
]
