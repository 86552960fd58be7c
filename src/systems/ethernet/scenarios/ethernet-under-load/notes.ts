import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'Every collision on an Ethernet leads to retries, and those retries can collide again. One might fear that a busy network would spend all its time on collisions, so that more demand would deliver less data. This is called **congestion collapse**. The lesson asks how much an overloaded Ethernet carries, and how it divides that among the stations.',
  prerequisites:
    'A station listens before it sends, and stops when it detects a collision. It then waits for a random number of slots, each of 51 µs. It gives up a frame after 16 attempts.',
  readFirst: ['ethernet-collision'],
  assumptions:
    'Every station always has more to send, which is far more load than an office normally offers. The cable is 910 m long, so a round trip takes only about 8 µs; the results depend on this being much shorter than a frame. No frame is lost to noise. Each figure comes from one run, and varies a little with the seed.',
  history:
    'In 1980, Shoch and Hupp measured a working Ethernet with more than 120 hosts, and found very few collisions under its normal load. Its capacity was still disputed in 1988, partly because some theoretical studies had assumed conditions unlike those of real networks. Boggs, Mogul and Kent, at Digital, therefore measured a real 10 Mb/s Ethernet under heavy load.',
  questions: [
    {
      question: 'What happens under an ordinary, light load?',
      answer:
        'Most frames find the cable idle and are sent at once, which is the main attraction of this design. When frames of 512 bytes arrive at random and fill a fifth of the capacity, about one in five has to wait for another frame. This short run has no collision at all.',
      step: 'range',
      suggestion: {
        label: 'Offer a load of 20%',
        set: { arrivals: 'poisson', offeredLoadPercent: 20, frameBytes: 512 },
      },
      facts: [
        metricIs('attemptsMax', '=', 1),
        metricIs('framesDeferredPercent', '>', 17),
        metricIs('framesDeferredPercent', '<', 23),
      ],
    },
    {
      question: 'Can Ethernet promise that a frame is sent within a certain time?',
      answer:
        'No. Every attempt may collide, and after 16 the frame is dropped, so a higher protocol must send it again. A token ring passes the right to send from station to station, which does limit the wait. In exchange, a station must wait for the token even when nobody else wants to send.',
    },
    {
      question: 'Why not raise the bit rate, and keep everything else the same?',
      answer:
        'At ten times the rate, a frame lasts a tenth as long, but a signal crosses the cable no faster. Contention would take a larger share of the time, and short frames could end before their collisions were detected. A faster shared Ethernet needs a shorter cable or longer frames.',
    },
  ],
  readings: [
    cite('metcalfe1976', 'It has the simple model of efficiency.'),
    cite('boggs1988', 'It compares the theory with a real, saturated Ethernet.'),
    cite('petersonEthernet', 'It explains backoff, and why Ethernet has lasted.'),
  ],
}
