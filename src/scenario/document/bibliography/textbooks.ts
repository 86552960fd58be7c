/** Chapters and sections of textbooks. Their numbers differ between editions, so each also has its title. */
import type { Work } from '../document.ts'

const COULOURIS: Work = {
  citation:
    'Coulouris, Dollimore, Kindberg and Blair, Distributed Systems: Concepts and Design, 5th edition',
}
const KLEPPMANN: Work = {
  citation: 'Kleppmann, Designing Data-Intensive Applications, 1st edition',
}
const PETERSON: Work = {
  citation: 'Peterson and Davie, Computer Networks: A Systems Approach, 6th edition',
  url: 'https://book.systemsapproach.org',
}
const ostep = (file: string): Work => ({
  citation: 'Arpaci-Dusseau and Arpaci-Dusseau, Operating Systems: Three Easy Pieces',
  url: `https://pages.cs.wisc.edu/~remzi/OSTEP/${file}.pdf`,
})

const part = (book: Work, number: string, title: string): Work => ({
  ...book,
  citation: `${book.citation}, ${number.includes('.') ? 'section' : 'chapter'} ${number}, “${title}”.`,
})

export const TEXTBOOKS = {
  coulourisChallenges: part(COULOURIS, '1.5', 'Challenges'),
  coulourisMulticast: part(COULOURIS, '4.4', 'Multicast Communication'),
  coulourisRequestReply: part(COULOURIS, '5.2', 'Request-Reply Protocols'),
  coulourisGroups: part(COULOURIS, '6.2', 'Group Communication'),
  coulourisSharedMemory: part(COULOURIS, '6.5', 'Shared Memory Approaches'),
  coulourisProcesses: part(COULOURIS, '7.4', 'Processes and Threads'),
  coulourisInvocation: part(COULOURIS, '7.5', 'Communication and Invocation'),
  coulourisKernels: part(COULOURIS, '7.6', 'Operating System Architecture'),
  coulourisObjects: part(COULOURIS, '8.2', 'Distributed Objects'),
  coulourisFiles: part(COULOURIS, '12', 'Distributed File Systems'),
  coulourisNames: part(COULOURIS, '13', 'Name Services'),
  coulourisTime: part(COULOURIS, '14', 'Time and Global States'),
  coulourisAgreement: part(COULOURIS, '15', 'Coordination and Agreement'),
  coulourisConcurrency: part(COULOURIS, '16', 'Transactions and Concurrency Control'),
  coulourisTransactions: part(COULOURIS, '17', 'Distributed Transactions'),
  coulourisReplication: part(COULOURIS, '18', 'Replication'),
  coulourisMultimedia: part(COULOURIS, '20', 'Distributed Multimedia Systems'),
  kleppmannTransactions: part(KLEPPMANN, '7', 'Transactions'),
  kleppmannTrouble: part(KLEPPMANN, '8', 'The Trouble with Distributed Systems'),
  kleppmannConsensus: part(KLEPPMANN, '9', 'Consistency and Consensus'),
  petersonPerformance: part(PETERSON, '1.5', 'Performance'),
  petersonReliability: part(PETERSON, '2.5', 'Reliable Transmission'),
  petersonEthernet: part(PETERSON, '2.6', 'Multi-Access Networks'),
  petersonWireless: part(PETERSON, '2.7', 'Wireless Networks'),
  petersonSwitching: part(PETERSON, '3.1', 'Switching Basics'),
  petersonMulticast: part(PETERSON, '4.3', 'Multicast'),
  petersonTcp: part(PETERSON, '5.2', 'Reliable Byte Stream (TCP)'),
  petersonRpc: part(PETERSON, '5.3', 'Remote Procedure Call'),
  petersonQuality: part(PETERSON, '6.5', 'Quality of Service'),
  petersonFormats: part(PETERSON, '7.1', 'Presentation Formatting'),
  petersonAuthentication: part(PETERSON, '8.4', 'Authentication Protocols'),
  petersonSecurity: part(PETERSON, '8.5', 'Example Systems'),
  ostepConditions: part(ostep('threads-cv'), '30', 'Condition Variables'),
  ostepSemaphores: part(ostep('threads-sema'), '31', 'Semaphores'),
  ostepBugs: part(ostep('threads-bugs'), '32', 'Common Concurrency Problems'),
  ostepEvents: part(ostep('threads-events'), '33', 'Event-Based Concurrency'),
  ostepDisks: part(ostep('file-disks'), '37', 'Hard Disk Drives'),
  ostepFiles: part(ostep('file-intro'), '39', 'Interlude: Files and Directories'),
  ostepJournaling: part(ostep('file-journaling'), '42', 'Crash Consistency: FSCK and Journaling'),
  ostepIntegrity: part(ostep('file-integrity'), '45', 'Data Integrity and Protection'),
  ostepNfs: part(ostep('dist-nfs'), '49', 'Sun’s Network File System (NFS)'),
  ostepAfs: part(ostep('dist-afs'), '50', 'The Andrew File System (AFS)'),
  ostepAccess: part(ostep('security-access'), '55', 'Access Control'),
  lazowskaQueueing: {
    citation: 'Lazowska, Zahorjan, Graham and Sevcik, Quantitative System Performance, 1984.',
    url: 'https://homes.cs.washington.edu/~lazowska/qsp/',
  },
  nagarajanSnooping: {
    citation:
      'Nagarajan, Sorin, Hill and Wood, A Primer on Memory Consistency and Cache Coherence, 2nd edition, chapter 7, “Snooping Coherence Protocols”.',
    url: 'https://doi.org/10.1007/978-3-031-01764-3',
  },
} satisfies Record<string, Work>
