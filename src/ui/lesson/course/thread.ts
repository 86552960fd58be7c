/** The words that join the short course's lessons. They are one text, and answer none of the lessons' questions. */
import type { SHORT_COURSE } from '../../../scenario/registry/lectures.ts'

type Lessons = typeof SHORT_COURSE.lessons

export interface LessonOpening {
  readonly soFar: string
  readonly problem: string
  /** What the lesson uses, and no earlier one has taught. */
  readonly background: string
}

export const OPENINGS: Readonly<Record<string, LessonOpening>> = {
  'ethernet-collision': {
    soFar:
      'Fifteen machines acted as one computer, even when one of them crashed. The rest of the course asks what makes that hard, one problem at a time. We begin with the cable that joins them.',
    problem:
      'Only one machine can use the cable at a time. How can they take turns when nobody is in charge?',
    background:
      'A **station** is a machine on the cable, and a **frame** is one packet of data that it sends. A microsecond (µs) is a millionth of a second, in which a signal travels a little over 200 metres.',
  },
  'lost-reply': {
    soFar:
      'Stations can share a cable, but their network, Ethernet, does not promise that a frame arrives. The machines must cope with lost messages themselves.',
    problem:
      'A client asks a server to add money to an account, and hears nothing. Has the money been added? What should the client do, and what can the server promise?',
    background:
      'A client is **blocked** during a call: it can only wait for the reply. A **crash** erases a machine’s memory, but not its disk. An **atomic** step happens completely or not at all.',
  },
  'first-reply': {
    soFar:
      'A client can call one server despite lost messages. But while that server is down, so is its service. That is why the system in lesson 1 had three file servers.',
    problem:
      'Now every update is meant for a whole group of servers. When is such a call finished, and what does its success tell the client?',
    background:
      '**Send** is the operation that sends a request and waits for a reply. The client’s **kernel**, the core of its operating system, carries it out. A **partition** is a break in the network that cuts some machines off from the others.',
  },
  'ordered-multicast': {
    soFar:
      'One multicast can update a group of replicas. But the first reply proves only that one of them has the update, so their copies can drift apart.',
    problem:
      'With several senders, even a network that loses nothing is not enough, because replicas may see the updates in different orders. How can all of them apply the same updates in the same order?',
    background:
      'A machine **receives** a message when it comes off the network, and **delivers** it when it hands it to the application.',
  },
  'stale-cache': {
    soFar:
      'Replicas stay equal if each applies every update in one order. Those copies exist to survive crashes. We now turn to another kind of copy, which exists to save time.',
    problem:
      'A workstation keeps the files that it has read in a **cache**, so that it need not ask for them again. How does it learn that someone else has changed one?',
    background:
      'There is only one file server here. A workstation **fetches** a whole file from it, and **stores** the whole file after a change.',
  },
  'stable-storage': {
    soFar:
      'In lessons 3 and 6, a server crashed and forgot what it had in memory. We trusted that whatever it had written to its disk was safe.',
    problem:
      'This is a new problem, inside one machine. Writing to a disk takes time, and a crash can come in the middle. How can we be sure of finding either the old value or the new one?',
    background:
      'A disk is written in **blocks**. Each holds a **checksum**, a number computed from its contents, by which a reader can detect damage.',
  },
  'two-phase-commit': {
    soFar:
      'Stable storage makes a write atomic on one machine, so a machine can record a promise that survives a crash.',
    problem:
      'A transfer changes accounts on several machines. How can all of them **commit**, which keeps the change, or else all **abort**, which discards it?',
    background:
      'In lesson 1, the servers held copies of the same file, so only a majority had to take part. Here each holds different data, so none can be left out. In both cases, all who take part must vote YES. A **lock** keeps other transactions away from the data meanwhile.',
  },
  'lamport-clocks': {
    soFar:
      'Two-phase commit can block while its coordinator is down, and lesson 10 will return to that. First comes a separate problem, about time.',
    problem:
      'Our charts show all events on one time axis, but no machine has that view. In lesson 5, a sequencer put the messages in order. Without one, can machines number their events so that a cause always comes before its effect?',
    background:
      'No two machines’ clocks agree exactly. An **event** is one step of a process: sending a message, receiving one, or doing local work.',
  },
  paxos: {
    soFar:
      'Lamport clocks order events, but they do not make machines agree on a decision. Two-phase commit does, but only its coordinator decides. If that machine crashes, the others may have to wait until it returns.',
    problem:
      'Can several machines choose one value, and keep to that choice, without depending on any one of them?',
    background:
      'A silent machine may have crashed, be slow, or be cut off by a partition. The others cannot tell which. Unlike in two-phase commit, nobody has a veto: any proposed value will do.',
  },
  'raft-election': {
    soFar:
      'Paxos chooses one value with any majority, but rival proposers can hold each other up. And replicas must agree on a whole sequence of updates.',
    problem:
      '**Raft** is a consensus protocol for such a sequence. One server, the leader, orders the updates, as the sequencer did in lesson 5. How do the servers choose a leader, and replace one that falls silent?',
    background:
      'A **heartbeat** is a message that is sent regularly, to show that its sender is still running. This lesson covers the election, and the next adds the updates.',
  },
  'raft-log': {
    soFar:
      'Raft elects at most one leader in each term. Terms work much like a Lamport clock: a server that sees a higher one catches up.',
    problem:
      'The leader must now copy the clients’ requests to the other servers, and it can crash halfway. In lesson 5, such a crash lost an update that had already been delivered. When is it safe to tell a client that its request is done?',
    background:
      'A server first only **stores** a request. Later it **applies** it to its data, which cannot be undone.',
  },
} satisfies Record<Exclude<Lessons[number], Lessons[0]>, LessonOpening>

export const CONCLUSION: readonly string[] = [
  'You began with fifteen machines that acted as one. Since then, frames have collided, replies have been lost, copies have gone stale, a disk block has been torn, and a coordinator has left everyone waiting.',
  'A few remedies kept returning. Try again after a silence. Number things, so that a repeat, a gap or an old message can be recognized. Write a promise to disk before you make it. And ask a majority, because any two majorities overlap.',
]

export interface ThingToTry {
  /** The label of a prepared session of the first lesson. */
  readonly scene: string
  readonly question: string
  readonly answer: string
}

export const THINGS_TO_TRY: readonly ThingToTry[] = [
  {
    scene: 'Stale replica',
    question:
      'The file server F1 is cut off while the workstation W1 changes a note. Then F1 is reconnected, and W2 reads the note. Which version does W2 get?',
    answer:
      'W2 gets the new version. Like the replica in lesson 4, F1 does not know that it has missed an update. But W2 does not stop at the first reply. It hears from a majority, which overlaps the majority that stored the change, as in Paxos.',
  },
  {
    scene: 'Lost quorum',
    question: 'F1 and F2 crash, but F3 still has the note. Can W1 change it?',
    answer:
      'No, the write is refused. For all that W1 knows, F1 and F2 are only cut off, and are accepting someone else’s change. Like Paxos and Raft, the system stops without a majority, so that it never makes two conflicting decisions.',
  },
  {
    scene: 'Blocked commit',
    question:
      'W1 saves a note, and crashes just after the file servers have voted YES. All three servers are running. Can W2 read the note?',
    answer:
      'No, the note stays locked until W1 returns. W1 is the coordinator, so the servers are in doubt, as in lesson 8. This system replicates its files, but not its coordinator’s decision. Paxos or Raft could do that.',
  },
]
