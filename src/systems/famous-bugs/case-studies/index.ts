import { fault } from '../../../scenario/document/authoring/shorthand.ts'
import { caseStudyDocument } from '../../../scenario/document/case-study.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import etcd from './etcd-read-index.py?raw'
import etcdDisplay from './etcd-read-index-display.py?raw'
import kafka from './kafka-truncation.py?raw'
import kafkaDisplay from './kafka-truncation-display.py?raw'
import lock from './lock-without-fencing.py?raw'
import lockDisplay from './lock-without-fencing-display.py?raw'
import raft from './raft-broken-link.py?raw'
import raftDisplay from './raft-broken-link-display.py?raw'

const kafkaTruncation = caseStudyDocument('kafka-truncation', kafka, {
  protocolDisplay: kafkaDisplay,
  asks: 'How can a record be lost after every replica has stored it?',
  account:
    'A Kafka leader acknowledges a record once every replica in sync has fetched it, and moves its high watermark past the record. A follower learns the new watermark only with its next fetch. Until 2017, a follower that restarted cut its log back to its own watermark, and then fetched the rest again. If the leader failed first, the follower took over without a record that had been acknowledged. With leader epochs, a follower first asks the leader where their logs part.',
  omissions:
    'There is one partition with two replicas, and the controller, which stands for ZooKeeper too, never fails. Every write reaches the disk at once, so the second scenario of KIP-101, in which the logs diverge after a power cut, cannot arise. The repair includes the later KIP-279, from memory.',
  from: 'Kafka Improvement Proposal 101 (Stopford, 2016), as its pull request and a published walk through its scenarios describe it.',
  seed: 1157,
  interventions: [fault(25, 'reboot', 'B2'), fault(30, 'crash', 'B1'), fault(200, 'reboot', 'B1')],
})

const raftBrokenLink = caseStudyDocument('raft-broken-link', raft, {
  protocolDisplay: raftDisplay,
  asks: 'Why does Raft never settle, although a majority is connected?',
  account:
    'On 2 November 2020 a switch at Cloudflare failed in part. One server of an etcd cluster could no longer reach the leader, but could still reach the third server. It kept starting elections, and the cluster took no writes; the API was degraded for more than six hours. In basic Raft, any higher term makes a leader step down, even if it comes from a server that merely cannot hear it. With PreVote, a server raises its term only if a majority has lost the leader too. CheckQuorum makes a leader step down if no majority answers it.',
  omissions:
    'There is no log, so the server that is cut off can win, and the leadership changes hands. With logs it may lose every election, and still depose the leader each time. This is basic Raft, without the rule in section 6 of its paper that a server ignores vote requests while it hears a leader. Jensen, Howard and Mortier (2021) found that etcd’s own optimisations change the course of the failure.',
  from: 'Howard and Abraham 2020: Raft does not Guarantee Liveness in the face of Network Faults. Cloudflare 2020: A Byzantine failure in the real world.',
  seed: 10,
  interventions: [fault(180, 'disconnect', 'S1,S2')],
})

const lockWithoutFencing = caseStudyDocument('lock-without-fencing', lock, {
  protocolDisplay: lockDisplay,
  asks: 'Is it safe to write if the lease was valid a moment ago?',
  account:
    'A client takes a lock, reads a counter, adds one and writes it back. The lock is a lease, so that a crashed client does not hold it for ever, and the client checks the lease just before it writes. But a garbage collector can stop a process at any point, also between that check and the write. Meanwhile the lease runs out and another client takes the lock. HBase had this bug. With fencing, each lease has a higher token than the last, and the storage refuses an older token than it has seen.',
  omissions:
    'The lock service is a single machine that never fails, and all clocks are exact, because the bug needs neither Redlock’s majority nor a bad clock. The article fences only writes. Here reads are fenced too, or a late write could still fall between the next holder’s read and its write.',
  from: 'Kleppmann 2016: How to do distributed locking.',
  seed: 32,
  interventions: [{ ...fault(12.971, 'stall', 'C1/write.1'), amount: 100_000 }],
})

const etcdReadIndex = caseStudyDocument('etcd-read-index', etcd, {
  protocolDisplay: etcdDisplay,
  asks: 'Can a read be stale after a majority has confirmed the leader?',
  account:
    'Before an etcd leader answers a read, it sends a heartbeat, and waits for a majority to confirm that it still leads. The heartbeat carried the read’s own identifier, and a confirmed read also released all reads queued before it. But a retried read kept its identifier. So a late acknowledgement of its first attempt could confirm the retry at a leader that had since been deposed, and release a newer read with a stale value. The bug was repaired in 2026: the leader now numbers the reads itself.',
  omissions:
    'The log is reduced to its last entry, which holds one register, and a candidate adopts its voter’s entry where Raft would refuse the vote. Clients ask the servers directly; in etcd a follower forwards and retries the read. No server crashes.',
  from: 'etcd issue 20418, Stale reads caused by process pausing, and read_only.go of etcd’s Raft library.',
  seed: 5,
  interventions: [
    { ...fault(6, 'hold', 'R1/read.1@S1'), amount: 118_000 },
    { ...fault(23.57, 'hold', 'S2/ack.6@S1'), amount: 102_000 },
    fault(45, 'isolate', 'S1'),
    fault(123, 'heal', 'cable'),
  ],
})

export const caseStudies: readonly ScenarioDocument[] = [
  kafkaTruncation,
  raftBrokenLink,
  lockWithoutFencing,
  etcdReadIndex,
]
