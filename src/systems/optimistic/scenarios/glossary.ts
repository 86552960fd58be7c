import { taughtIn } from '../../../scenario/document/library-entry.ts'

export const glossary = taughtIn(['optimistic-pages'], {
  'Optimistic concurrency control': {
    aliases: ['OCC'],
    definition:
      'Transactions run on private copies without locks. At commit, one that conflicts with a concurrent commit aborts.',
  },
  'Shadow paging': {
    aliases: ['path copying'],
    definition:
      'Updating a tree by copying each changed page and its ancestors, so that the old tree stays intact.',
  },
  'Write skew':
    'Two transactions each read what the other writes, but write different items. Comparing only their writes misses the conflict.',
})
