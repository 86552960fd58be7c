import { expect, test } from 'vitest'
import { streamByte } from '../records.ts'
import { Circuit } from './circuit.ts'

test.each([1, 4, 32])(
  'a window of %i delivers the stream despite loss, duplicates and reordering',
  (windowPackets) => {
    const options = {
      dataBytes: 7,
      windowPackets,
      retransmitNs: 20,
      retriesMax: 30,
      ackDelayNs: 2,
      idleNs: 500,
    }
    const [a, b] = [new Circuit(1, options), new Circuit(2, options)]
    const sent = Uint8Array.from({ length: 500 }, (_, i) => streamByte(i))
    b.receive(a.poll(0), 0)
    a.write(sent)
    a.close()
    const arrivals = Array.from({ length: 9100 }, () => [])
    const read = []
    let draws = 0
    for (let now = 0; now < 9000; now++) {
      for (const [to, packet] of arrivals[now]) if (to.owns(packet)) to.receive(packet, now)
      read.push(...(b.read(5) ?? []))
      if (b.atEnd) b.close()
      for (const [from, to] of [
        [a, b],
        [b, a],
      ])
        for (let packet = from.poll(now); packet; packet = from.poll(now))
          for (let copies = streamByte(draws++) % 3; copies > 0; copies--)
            arrivals[now + 1 + (streamByte(draws++) % 9)].push([to, packet])
    }
    expect(read).toEqual([...sent])
    expect([a.state, b.state, a.buffersHeld, b.buffersHeld]).toEqual(['closed', 'closed', 0, 0])
  },
)
