import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'A department wants to know how many diskless workstations one file server can support, and what to buy when it becomes slow. Trying every configuration is expensive. A few measurements of a single request are enough to estimate the limit, and to show which purchases would be wasted.',
  prerequisites:
    'A diskless workstation sends a request to the file server for each block that it reads. The response time runs from the request to its reply. It consists of the time in which the request is served and the time in which it waits for others.',
  readFirst: ['remote-disk-beats-local'],
  assumptions:
    'Each workstation has at most one request outstanding, and its think times are random. Every request reads one 4 KB block from the disk, and nothing fails. The analysis depends on the demands staying the same as the load grows. In a real system, retransmissions can make an overloaded server do more work for each request.',
  history:
    'When Cheriton and Zwaenepoel argued for diskless workstations in 1983, they could only estimate how many a server would support. From its processor time alone, they concluded that about ten would be served well, and that thirty or more would see excessive delays. In 1986, with Lazowska and Zahorjan, they answered the question with measurements and a queueing model.',
  questions: [
    {
      question: 'Why does the queue of an overloaded server not grow for ever?',
      answer:
        'A workstation that is waiting for a reply sends no further request. The queue can therefore hold at most one request from each workstation, and a slow server slows its own clients down. If requests kept arriving regardless of the replies, as in an open system, the queue would grow without limit.',
    },
    {
      question: 'Would a second server help?',
      answer:
        'Yes, if the files can be divided so that each server gets half of the requests. With forty workstations, the response time then falls from {metric:responseMs@forty} to a little over 100 ms. Both servers still share the network, so adding servers helps only until the network is saturated.',
      step: 'curve',
      suggestion: { label: 'Add a second server', set: { servers: 2 } },
      facts: [metricIs('responseMs', '>', 100), metricIs('responseMs', '<', 120)],
    },
    {
      question: 'Why does the server need several threads?',
      answer:
        'With one thread, the server finishes each request before it starts the next, so its processor is idle while the disk works. It then behaves like one resource with the sum of the three demands, about 63 ms, and completes only about 16 requests a second.',
      step: 'curve',
      suggestion: { label: 'Use one server thread', set: { threads: 1 } },
      facts: [metricIs('requestsPerSecond', '>', 15.5), metricIs('requestsPerSecond', '<', 16.5)],
    },
  ],
  readings: [
    cite('lazowska1986', 'It is the study behind this lesson.'),
    cite('lazowskaQueueing', 'It teaches service demands, bottlenecks and mean-value analysis.'),
  ],
}
