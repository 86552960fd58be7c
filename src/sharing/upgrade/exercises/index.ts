/** Exercises that have a successor. No lesson offers them, but their links still open, and their answers are still marked. */
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { exerciseDocument } from '../../../scenario/document/protocol.ts'
import causalMulticast from './causal-multicast.py?raw'
import causalMulticastMarking from './causal-multicast-marking.py?raw'
import counter from './counter.py?raw'
import counterMarking from './counter-marking.py?raw'
import nameCache from './name-cache.py?raw'
import nameCacheMarking from './name-cache-marking.py?raw'
import paxos from './paxos.py?raw'
import paxosMarking from './paxos-marking.py?raw'
import raftElection from './raft-election.py?raw'
import raftElectionMarking from './raft-election-marking.py?raw'
import ricartAgrawala from './ricart-agrawala.py?raw'
import ricartAgrawalaMarking from './ricart-agrawala-marking.py?raw'

export const RETIRED_EXERCISES: readonly ScenarioDocument[] = [
  exerciseDocument('repair-causal-multicast', {
    goal: 'Write on_post, so that every member delivers the posts in causal order.',
    hint: 'A post may be delivered when it is the next one from its sender, and everything else that its stamp counts has been delivered. One delivery may release others.',
    starter: causalMulticast,
    marking: causalMulticastMarking,
    budget: 500_000,
    successor: 'repair-causal-multicast-2',
  }),
  exerciseDocument('repair-paxos', {
    goal: 'Two proposers can decide differently. Find out why, and repair it.',
    hint: 'Which of the promises decides the value that a proposer must adopt?',
    starter: paxos,
    marking: paxosMarking,
    budget: 500_000,
    successor: 'repair-paxos-2',
  }),
  exerciseDocument('repair-raft-election', {
    goal: 'Write on_request_vote, so that every term has at most one leader.',
    hint: 'A server gives one vote in each term. It must still know that after a reboot.',
    starter: raftElection,
    marking: raftElectionMarking,
    budget: 500_000,
    successor: 'repair-raft-election-2',
  }),
  exerciseDocument('repair-ricart-agrawala', {
    goal: 'Two processes can be in the critical section at once. Find out why, and repair it.',
    hint: 'What happens when two requests have the same timestamp?',
    starter: ricartAgrawala,
    marking: ricartAgrawalaMarking,
    budget: 500_000,
    successor: 'repair-ricart-agrawala-2',
  }),
  exerciseDocument('repair-counter', {
    goal: 'The replicas converge, but they lose clicks. Make every click count.',
    hint: 'One number cannot say whose clicks it includes. Keep a count for each replica.',
    starter: counter,
    marking: counterMarking,
    budget: 500_000,
    successor: 'repair-counter-2',
  }),
  exerciseDocument('repair-name-cache', {
    goal: 'The resolver can use an address long after it has changed. Bound its staleness by the TTL.',
    hint: 'An answer may be old when it arrives. The only moment that is surely earlier than the answer is the moment of its query.',
    starter: nameCache,
    marking: nameCacheMarking,
    budget: 500_000,
    successor: 'repair-name-cache-2',
  }),
]
