import { taughtIn } from '../../../scenario/document/library-entry.ts'

export const glossary = taughtIn(['andrew-or-nfs'], {
  'Andrew File System': {
    aliases: ['AFS', 'AFS-1', 'AFS-2'],
    definition:
      'A distributed file system that caches whole files on workstation disks. Its second version keeps them consistent with callbacks.',
  },
  'Network File System': {
    aliases: ['NFS'],
    definition:
      'Sun’s distributed file system. In its early versions clients cache blocks and poll a stateless server for changes.',
  },
  'Close-to-open consistency':
    'The guarantee that opening a file shows all changes made by clients that closed it earlier.',
  'Load unit': 'One workstation running the Andrew benchmark: roughly the load of five users.',
})
