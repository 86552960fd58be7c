/** Papers and reports since 1990, by first author. */
import type { Work } from '../document.ts'

export const LATER_PAPERS = {
  amir1995: {
    citation:
      'Amir and others, “The Totem Single-Ring Ordering and Membership Protocol”, ACM Transactions on Computer Systems, 1995.',
  },
  bernstein2014: {
    citation:
      'Bernstein and others, “Orleans: Distributed Virtual Actors for Programmability and Scalability”, Microsoft Research, 2014.',
    url: 'https://www.microsoft.com/en-us/research/publication/orleans-distributed-virtual-actors-for-programmability-and-scalability/',
  },
  birgisson2014: {
    citation:
      'Birgisson and others, “Macaroons: Cookies with Contextual Caveats for Decentralized Authorization in the Cloud”, NDSS, 2014.',
    url: 'https://research.google/pubs/pub41892/',
  },
  birman1991: {
    citation:
      'Birman, Schiper and Stephenson, “Lightweight Causal and Atomic Group Multicast”, ACM Transactions on Computer Systems, 1991.',
    url: 'https://doi.org/10.1145/128738.128742',
  },
  birman2010: {
    citation:
      'Birman, “A History of the Virtual Synchrony Replication Model”, in Replication: Theory and Practice, 2010.',
    url: 'https://doi.org/10.1007/978-3-642-11294-2_6',
  },
  burrows2006: {
    citation:
      'Burrows, “The Chubby Lock Service for Loosely-Coupled Distributed Systems”, Symposium on Operating Systems Design and Implementation, 2006.',
    url: 'https://research.google/pubs/pub27897/',
  },
  carbone2015: {
    citation:
      'Carbone and others, “Lightweight Asynchronous Snapshots for Distributed Dataflows”, arXiv, 2015.',
    url: 'https://arxiv.org/abs/1506.08603',
  },
  castro2002: {
    citation:
      'Castro and Liskov, “Practical Byzantine Fault Tolerance and Proactive Recovery”, ACM Transactions on Computer Systems, 2002.',
    url: 'https://doi.org/10.1145/571637.571640',
  },
  chandra1996: {
    citation:
      'Chandra and Toueg, “Unreliable Failure Detectors for Reliable Distributed Systems”, Journal of the ACM, 1996.',
    url: 'https://doi.org/10.1145/226643.226647',
  },
  chandra2007: {
    citation:
      'Chandra, Griesemer and Redstone, “Paxos Made Live: An Engineering Perspective”, Symposium on Principles of Distributed Computing, 2007.',
    url: 'https://doi.org/10.1145/1281100.1281103',
  },
  clark2005: {
    citation:
      'Clark and others, “Live Migration of Virtual Machines”, Symposium on Networked Systems Design and Implementation, 2005.',
    url: 'https://www.usenix.org/legacy/publications/library/proceedings/nsdi05/tech/full_papers/clark/clark.pdf',
  },
  deCandia2007: {
    citation:
      'DeCandia and others, “Dynamo: Amazon’s Highly Available Key-Value Store”, Symposium on Operating Systems Principles, 2007.',
    url: 'https://doi.org/10.1145/1294261.1294281',
  },
  defago2004: {
    citation:
      'Défago, Schiper and Urbán, “Total Order Broadcast and Multicast Algorithms: Taxonomy and Survey”, ACM Computing Surveys, 2004.',
    url: 'https://doi.org/10.1145/1041680.1041682',
  },
  gilbert2002: {
    citation:
      'Gilbert and Lynch, “Brewer’s Conjecture and the Feasibility of Consistent, Available, Partition-Tolerant Web Services”, ACM SIGACT News, 2002.',
    url: 'https://doi.org/10.1145/564585.564601',
  },
  gray2006: {
    citation:
      'Gray and Lamport, “Consensus on Transaction Commit”, ACM Transactions on Database Systems, 2006.',
    url: 'https://doi.org/10.1145/1132863.1132867',
  },
  hunt2010: {
    citation:
      'Hunt, Konar, Junqueira and Reed, “ZooKeeper: Wait-Free Coordination for Internet-Scale Systems”, USENIX Annual Technical Conference, 2010.',
    url: 'https://www.usenix.org/legacy/event/atc10/tech/full_papers/Hunt.pdf',
  },
  kaashoek1991: {
    citation:
      'Kaashoek and Tanenbaum, “Group Communication in the Amoeba Distributed Operating System”, International Conference on Distributed Computing Systems, 1991.',
    url: 'https://doi.org/10.1109/ICDCS.1991.148669',
  },
  kalia2019: {
    citation:
      'Kalia, Kaminsky and Andersen, “Datacenter RPCs Can Be General and Fast”, Symposium on Networked Systems Design and Implementation, 2019.',
    url: 'https://www.usenix.org/conference/nsdi19/presentation/kalia',
  },
  karger1997: {
    citation:
      'Karger and others, “Consistent Hashing and Random Trees: Distributed Caching Protocols for Relieving Hot Spots on the World Wide Web”, STOC, 1997.',
    url: 'https://doi.org/10.1145/258533.258660',
  },
  kulkarni2014: {
    citation: 'Kulkarni and others, “Logical Physical Clocks”, OPODIS, 2014.',
    url: 'https://doi.org/10.1007/978-3-319-14472-6_2',
  },
  lamport2001: {
    citation: 'Lamport, “Paxos Made Simple”, ACM SIGACT News, 2001.',
    url: 'https://www.microsoft.com/en-us/research/publication/paxos-made-simple/',
  },
  mokhov2018: {
    citation: 'Mokhov, Mitchell and Peyton Jones, “Build Systems à la Carte”, ICFP, 2018.',
    url: 'https://doi.org/10.1145/3236774',
  },
  ongaro2014: {
    citation:
      'Ongaro and Ousterhout, “In Search of an Understandable Consensus Algorithm”, USENIX Annual Technical Conference, 2014.',
    url: 'https://www.usenix.org/system/files/conference/atc14/atc14-paper-ongaro.pdf',
  },
  shapiro2011: {
    citation:
      'Shapiro, Preguiça, Baquero and Zawirski, “Conflict-Free Replicated Data Types”, Symposium on Stabilization, Safety, and Security of Distributed Systems, 2011.',
    url: 'https://doi.org/10.1007/978-3-642-24550-3_29',
  },
  stoica2001: {
    citation:
      'Stoica and others, “Chord: A Scalable Peer-to-Peer Lookup Service for Internet Applications”, SIGCOMM, 2001.',
    url: 'https://doi.org/10.1145/383059.383071',
  },
  tanenbaum1990: {
    citation:
      'Tanenbaum and others, “Experiences with the Amoeba Distributed Operating System”, Communications of the ACM, 1990.',
  },
  vanRenesse2004: {
    citation:
      'Van Renesse and Schneider, “Chain Replication for Supporting High Throughput and Availability”, Symposium on Operating Systems Design and Implementation, 2004.',
  },
  verma2015: {
    citation:
      'Verma and others, “Large-Scale Cluster Management at Google with Borg”, EuroSys, 2015.',
    url: 'https://doi.org/10.1145/2741948.2741964',
  },
  waldo1994: {
    citation:
      'Waldo, Wyant, Wollrath and Kendall, “A Note on Distributed Computing”, Sun Microsystems Laboratories, 1994.',
    url: 'https://perma.cc/8LRZ-BSZR',
  },
  zhou2021: {
    citation:
      'Zhou and others, “FoundationDB: A Distributed Unbundled Transactional Key Value Store”, SIGMOD, 2021.',
    url: 'https://doi.org/10.1145/3448016.3457559',
  },
} satisfies Record<string, Work>
