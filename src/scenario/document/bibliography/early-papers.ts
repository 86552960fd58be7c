/** Papers and reports from before 1990, by first author. */
import type { Work } from '../document.ts'

export const EARLY_PAPERS = {
  alsberg1976: {
    citation:
      'Alsberg and Day, “A Principle for Resilient Sharing of Distributed Resources”, International Conference on Software Engineering, 1976.',
  },
  baalbergen1988: {
    citation: 'Baalbergen, “Design and Implementation of Parallel Make”, Computing Systems, 1988.',
  },
  birrell1984: {
    citation:
      'Birrell and Nelson, “Implementing Remote Procedure Calls”, ACM Transactions on Computer Systems, 1984.',
    url: 'https://doi.org/10.1145/2080.357392',
  },
  boggs1980: {
    citation:
      'Boggs, Shoch, Taft and Metcalfe, “Pup: An Internetwork Architecture”, IEEE Transactions on Communications, 1980.',
  },
  boggs1988: {
    citation:
      'Boggs, Mogul and Kent, “Measured Capacity of an Ethernet: Myths and Reality”, SIGCOMM, 1988.',
    url: 'https://doi.org/10.1145/52324.52347',
  },
  brinchHansen1970: {
    citation:
      'Brinch Hansen, “The Nucleus of a Multiprogramming System”, Communications of the ACM, 1970.',
    url: 'https://doi.org/10.1145/362258.362278',
  },
  chandy1985: {
    citation:
      'Chandy and Lamport, “Distributed Snapshots: Determining Global States of Distributed Systems”, ACM Transactions on Computer Systems, 1985.',
    url: 'https://doi.org/10.1145/214451.214456',
  },
  chang1979: {
    citation:
      'Chang and Roberts, “An Improved Algorithm for Decentralized Extrema-Finding in Circular Configurations of Processes”, Communications of the ACM, 1979.',
    url: 'https://doi.org/10.1145/359104.359108',
  },
  chang1984: {
    citation:
      'Chang and Maxemchuk, “Reliable Broadcast Protocols”, ACM Transactions on Computer Systems, 1984.',
    url: 'https://doi.org/10.1145/989.357400',
  },
  cheriton1983: {
    citation:
      'Cheriton and Zwaenepoel, “The Distributed V Kernel and its Performance for Diskless Workstations”, Symposium on Operating Systems Principles, 1983.',
    url: 'https://doi.org/10.1145/800217.806621',
  },
  cheriton1985: {
    citation:
      'Cheriton and Zwaenepoel, “Distributed Process Groups in the V Kernel”, ACM Transactions on Computer Systems, 1985.',
    url: 'https://doi.org/10.1145/214438.214439',
  },
  cheriton1989: {
    citation:
      'Cheriton and Mann, “Decentralizing a Global Naming Service for Improved Performance and Fault Tolerance”, ACM Transactions on Computer Systems, 1989.',
    url: 'https://doi.org/10.1145/63404.63406',
  },
  clark1989: {
    citation:
      'Clark, Jacobson, Romkey and Salwen, “An Analysis of TCP Processing Overhead”, IEEE Communications Magazine, 1989.',
    url: 'https://doi.org/10.1109/35.29545',
  },
  cristian1989: {
    citation: 'Cristian, “Probabilistic Clock Synchronization”, Distributed Computing, 1989.',
    url: 'https://doi.org/10.1007/BF01784024',
  },
  dalal1978: {
    citation:
      'Dalal and Metcalfe, “Reverse Path Forwarding of Broadcast Packets”, Communications of the ACM, 1978.',
    url: 'https://doi.org/10.1145/359657.359665',
  },
  demers1987: {
    citation:
      'Demers and others, “Epidemic Algorithms for Replicated Database Maintenance”, Symposium on Principles of Distributed Computing, 1987.',
    url: 'https://doi.org/10.1145/41840.41841',
  },
  dijkstra1968: {
    citation:
      'Dijkstra, “The Structure of the ‘THE’-Multiprogramming System”, Communications of the ACM, 1968.',
    url: 'https://doi.org/10.1145/363095.363143',
  },
  feldman1979: {
    citation:
      'Feldman, “Make: A Program for Maintaining Computer Programs”, Software: Practice and Experience, 1979.',
    url: 'https://doi.org/10.1002/spe.4380090402',
  },
  garciaMolina1982: {
    citation:
      'Garcia-Molina, “Elections in a Distributed Computing System”, IEEE Transactions on Computers, 1982.',
    url: 'https://doi.org/10.1109/TC.1982.1675885',
  },
  gifford1979: {
    citation:
      'Gifford, “Weighted Voting for Replicated Data”, Symposium on Operating Systems Principles, 1979.',
    url: 'https://doi.org/10.1145/800215.806583',
  },
  goodman1983: {
    citation: 'Goodman, “Using Cache Memory to Reduce Processor-Memory Traffic”, ISCA, 1983.',
    url: 'https://doi.org/10.1145/800046.801647',
  },
  gray1978: {
    citation:
      'Gray, “Notes on Data Base Operating Systems”, Lecture Notes in Computer Science 60, 1978.',
    url: 'https://doi.org/10.1007/3-540-08755-9_9',
  },
  gray1981: {
    citation: 'Gray, “The Transaction Concept: Virtues and Limitations”, VLDB, 1981.',
    url: 'https://jimgray.azurewebsites.net/papers/thetransactionconcept.pdf',
  },
  gray1989: {
    citation:
      'Gray and Cheriton, “Leases: An Efficient Fault-Tolerant Mechanism for Distributed File Cache Consistency”, Symposium on Operating Systems Principles, 1989.',
    url: 'https://doi.org/10.1145/74850.74870',
  },
  haskin1988: {
    citation:
      'Haskin, Malachi, Sawdon and Chan, “Recovery Management in QuickSilver”, ACM Transactions on Computer Systems, 1988.',
    url: 'https://doi.org/10.1145/35037.35060',
  },
  hoare1978: {
    citation: 'Hoare, “Communicating Sequential Processes”, Communications of the ACM, 1978.',
    url: 'https://doi.org/10.1145/359576.359585',
  },
  howard1988: {
    citation:
      'Howard and others, “Scale and Performance in a Distributed File System”, ACM Transactions on Computer Systems, 1988.',
    url: 'https://doi.org/10.1145/35037.35059',
  },
  kung1981: {
    citation:
      'Kung and Robinson, “On Optimistic Methods for Concurrency Control”, ACM Transactions on Database Systems, 1981.',
    url: 'https://doi.org/10.1145/319566.319567',
  },
  lamport1978: {
    citation:
      'Lamport, “Time, Clocks, and the Ordering of Events in a Distributed System”, Communications of the ACM, 1978.',
    url: 'https://doi.org/10.1145/359545.359563',
  },
  lamport1982: {
    citation:
      'Lamport, Shostak and Pease, “The Byzantine Generals Problem”, ACM Transactions on Programming Languages and Systems, 1982.',
    url: 'https://doi.org/10.1145/357172.357176',
  },
  lampson1979: {
    citation:
      'Lampson and Sturgis, “Crash Recovery in a Distributed Data Storage System”, unpublished report, Xerox PARC, 1979.',
  },
  lampson1980: {
    citation:
      'Lampson and Redell, “Experience with Processes and Monitors in Mesa”, Communications of the ACM, 1980.',
    url: 'https://doi.org/10.1145/358818.358824',
  },
  lazowska1981: {
    citation:
      'Lazowska and others, “The Architecture of the Eden System”, Symposium on Operating Systems Principles, 1981.',
    url: 'https://doi.org/10.1145/800216.806603',
  },
  lazowska1986: {
    citation:
      'Lazowska, Zahorjan, Cheriton and Zwaenepoel, “File Access Performance of Diskless Workstations”, ACM Transactions on Computer Systems, 1986.',
    url: 'https://doi.org/10.1145/6420.6423',
  },
  leach1983: {
    citation:
      'Leach and others, “The Architecture of an Integrated Local Network”, IEEE Journal on Selected Areas in Communications, 1983.',
    url: 'https://doi.org/10.1109/JSAC.1983.1146002',
  },
  li1989: {
    citation:
      'Li and Hudak, “Memory Coherence in Shared Virtual Memory Systems”, ACM Transactions on Computer Systems, 1989.',
    url: 'https://doi.org/10.1145/75104.75105',
  },
  liu1973: {
    citation:
      'Liu and Layland, “Scheduling Algorithms for Multiprogramming in a Hard-Real-Time Environment”, Journal of the ACM, 1973.',
    url: 'https://doi.org/10.1145/321738.321743',
  },
  metcalfe1976: {
    citation:
      'Metcalfe and Boggs, “Ethernet: Distributed Packet Switching for Local Computer Networks”, Communications of the ACM, 1976.',
    url: 'https://doi.org/10.1145/360248.360253',
  },
  mockapetris1988: {
    citation: 'Mockapetris and Dunlap, “Development of the Domain Name System”, SIGCOMM, 1988.',
    url: 'https://doi.org/10.1145/52324.52338',
  },
  mogul1989: {
    citation:
      'Mogul, “Simple and Flexible Datagram Access Controls for Unix-Based Gateways”, USENIX Summer Conference, 1989.',
  },
  mohan1986: {
    citation:
      'Mohan, Lindsay and Obermarck, “Transaction Management in the R* Distributed Database Management System”, ACM Transactions on Database Systems, 1986.',
    url: 'https://doi.org/10.1145/7239.7266',
  },
  moss1981: {
    citation:
      'Moss, “Nested Transactions: An Approach to Reliable Distributed Computing”, PhD thesis, report MIT/LCS/TR-260, 1981.',
  },
  mullender1988: {
    citation:
      'Mullender, “Distributed Operating Systems: State-of-the-Art and Future Directions”, EUTECO, 1988.',
  },
  needham1978: {
    citation:
      'Needham and Schroeder, “Using Encryption for Authentication in Large Networks of Computers”, Communications of the ACM, 1978.',
    url: 'https://doi.org/10.1145/359657.359659',
  },
  nelson1988: {
    citation:
      'Nelson, Welch and Ousterhout, “Caching in the Sprite Network File System”, ACM Transactions on Computer Systems, 1988.',
    url: 'https://doi.org/10.1145/35037.42183',
  },
  ricart1981: {
    citation:
      'Ricart and Agrawala, “An Optimal Algorithm for Mutual Exclusion in Computer Networks”, Communications of the ACM, 1981.',
    url: 'https://doi.org/10.1145/358527.358537',
  },
  ritchie1974: {
    citation:
      'Ritchie and Thompson, “The UNIX Time-Sharing System”, Communications of the ACM, 1974.',
    url: 'https://doi.org/10.1145/361011.361061',
  },
  rozier1988: {
    citation: 'Rozier and others, “Chorus Distributed Operating Systems”, Computing Systems, 1988.',
  },
  saltzer1984: {
    citation:
      'Saltzer, Reed and Clark, “End-to-End Arguments in System Design”, ACM Transactions on Computer Systems, 1984.',
    url: 'https://doi.org/10.1145/357401.357402',
  },
  scheifler1986: {
    citation: 'Scheifler and Gettys, “The X Window System”, ACM Transactions on Graphics, 1986.',
    url: 'https://doi.org/10.1145/22949.24053',
  },
  schroeder1989: {
    citation:
      'Schroeder and Burrows, “Performance of Firefly RPC”, Symposium on Operating Systems Principles, 1989.',
  },
  skeen1981: {
    citation: 'Skeen, “Nonblocking Commit Protocols”, SIGMOD, 1981.',
    url: 'https://doi.org/10.1145/582318.582339',
  },
  tanenbaum1985: {
    citation:
      'Tanenbaum and van Renesse, “Distributed Operating Systems”, ACM Computing Surveys, 1985.',
    url: 'https://doi.org/10.1145/6041.6074',
  },
  tanenbaum1986: {
    citation:
      'Tanenbaum, Mullender and van Renesse, “Using Sparse Capabilities in a Distributed Operating System”, International Conference on Distributed Computing Systems, 1986.',
  },
  theimer1985: {
    citation:
      'Theimer, Lantz and Cheriton, “Preemptable Remote Execution Facilities for the V-System”, Symposium on Operating Systems Principles, 1985.',
    url: 'https://doi.org/10.1145/323647.323629',
  },
  vanRenesse1987: {
    citation:
      'Van Renesse and others, “Connecting RPC-Based Distributed Systems Using Wide-Area Networks”, International Conference on Distributed Computing Systems, 1987.',
  },
  vanRenesse1989: {
    citation:
      'Van Renesse, Tanenbaum and Wilschut, “The Design of a High-Performance File Server”, International Conference on Distributed Computing Systems, 1989.',
  },
  zwaenepoel1985: {
    citation:
      'Zwaenepoel, “Protocols for Large Data Transfers over Local Networks”, ACM SIGCOMM Computer Communication Review, 1985.',
    url: 'https://doi.org/10.1145/318951.319001',
  },
} satisfies Record<string, Work>
