export const ricartAgrawala = `{
  "id": "ricart-agrawala",
  "title": "Ricart–Agrawala mutual exclusion",
  "asks": "Two processes want the critical section at once. Who enters, with no coordinator to decide?",
  "from": "Ricart and Agrawala, An Optimal Algorithm for Mutual Exclusion in Computer Networks (1981)",
  "pair": "tie",
  "switches": [
    { "key": "tie", "label": "On equal timestamps", "kind": "choice", "default": "number", "fix": "number",
      "values": [
        { "value": "number", "label": "the lower process number wins" },
        { "value": "grant", "label": "both grant (faulty)" },
        { "value": "defer", "label": "both defer (faulty)" }
      ] },
    { "key": "contenders", "label": "Processes that request", "kind": "number", "min": 2, "max": 3, "default": 2 },
    { "key": "spreadMs", "label": "Random delay of requests", "kind": "number", "min": 0, "max": 20, "default": 0, "unit": "ms" }
  ],
  "hosts": [{ "name": "P", "count": 3, "label": "process" }],
  "processes": [
    { "name": "node", "host": "P", "args": { "do": [
      { "show": { "rows": ["awaiting", "deferred"], "status": "state", "bars": ["held"] } },
      { "random": { "below": { "expr": "1000 * spreadMs + 1" }, "as": "micros" } },
      { "let": "state = 'released'; awaiting = []; deferred = []" },
      { "let": "timer = self <= contenders; deadline = 5 + micros / 1000" },
      { "while": "true", "do": [
        { "take": { "timeoutMs": "deadline - now if timer else 'never'" },
          "on": {
            "REQUEST": [
              { "let": "clock = max(clock, msg.stamp)" },
              { "let": "winsTie = self < sender if tie == 'number' else tie == 'defer'" },
              { "let": "first = stamp < msg.stamp or (stamp == msg.stamp and winsTie)" },
              { "when": "state == 'held' or (state == 'wanted' and first)",
                "do": [{ "let": "deferred = deferred + [sender]" }, { "mark": "defer P{value:sender}" }],
                "else": [{ "post": { "to": "sender", "message": "OK" } }] }
            ],
            "OK": [
              { "let": "awaiting = awaiting - [sender]" },
              { "when": "state == 'wanted' and awaiting == []", "do": [
                { "let": "state = 'held'; timer = true; deadline = now + 10" }
              ] }
            ]
          },
          "timeout": [
            { "let": "timer = false" },
            { "when": "state == 'released'",
              "do": [
                { "let": "clock = clock + 1; stamp = clock; state = 'wanted'; awaiting = peers" },
                { "post": { "to": "peers", "message": "REQUEST", "with": "stamp" } }
              ],
              "else": [
                { "let": "state = 'released'" },
                { "post": { "to": "deferred", "message": "OK" } },
                { "let": "deferred = []" }
              ] }
          ] }
      ] }
    ] } }
  ],
  "assertions": [
    { "id": "mutual-exclusion", "label": "at most one process holds the lock",
      "always": "count(p.state == 'held' for p in live(node)) <= 1" },
    { "id": "requests-granted", "label": "every request is granted",
      "eventually": "all(p.state != 'wanted' for p in live(node))" }
  ],
  "metrics": [
    { "name": "holders", "label": "Most holders at once", "aggregate": "max",
      "value": "count(p.state == 'held' for p in live(node))" },
    { "name": "firstHolder", "label": "First process to enter",
      "value": "min(p for p in node if p.state == 'held')",
      "when": "any(p.state == 'held' for p in node)" }
  ],
  "story": [
    { "id": "problem", "at": { "ms": 1 }, "title": "Distributed mutual exclusion",
      "text": "To enter the critical section, a process sends a timestamped REQUEST to all others and waits for an OK from each." },
    { "id": "requests", "title": "Concurrent requests",
      "at": { "kind": "packetIn", "entity": "*/REQUEST1/*", "nth": 2 },
      "when": [{ "switch": "spreadMs", "is": "=", "value": 0 }],
      "text": "P1 and P2 request at the same time, both with timestamp 1.",
      "highlight": ["REQUEST*"], "ask": "first" },
    { "id": "defer", "title": "The earlier request wins",
      "at": { "kind": "change:text", "where": { "after": "held" } },
      "when": [{ "switch": "tie", "is": "=", "value": "number" }],
      "text": "A process defers its OK if it holds the lock or its own request comes first. P{metric:firstHolder} has an OK from everyone and enters.",
      "highlight": ["defer *", "held"] },
    { "id": "release", "title": "Leaving sends the deferred replies",
      "at": { "kind": "change:text", "where": { "after": "held" }, "nth": 2 },
      "when": [{ "switch": "tie", "is": "=", "value": "number" }],
      "text": "On leaving, the holder answers every request that it deferred. The next process now has all its replies.",
      "highlight": ["OK", "held"] },
    { "id": "both", "title": "Two holders",
      "at": { "kind": "violation", "entity": "mutual-exclusion" },
      "when": [{ "switch": "tie", "is": "=", "value": "grant" }, { "switch": "spreadMs", "is": "=", "value": 0 }],
      "text": "Without a tie-breaker each grants the other's request, and both enter.",
      "highlight": ["held"] },
    { "id": "deadlock", "title": "Deadlock",
      "at": { "kind": "violation", "entity": "requests-granted" },
      "when": [{ "switch": "tie", "is": "=", "value": "defer" }, { "switch": "spreadMs", "is": "=", "value": 0 }],
      "text": "Without a tie-breaker each defers the other's request, and nobody enters.",
      "highlight": ["defer *"] }
  ],
  "predictions": [
    { "id": "first", "question": "Ties go to the lower process number. How many processes hold the lock at once?",
      "overrides": { "tie": "number", "spreadMs": 0 }, "metric": "holders",
      "choices": [
        { "text": "None: each waits for the other", "test": { "is": "=", "value": 0 } },
        { "text": "One: they take turns", "test": { "is": "=", "value": 1 } },
        { "text": "Two: each grants the other", "test": { "is": ">", "value": 1 } }
      ],
      "because": "Both order the requests by (timestamp, process number), so P2 grants and P1 defers.",
      "reveal": { "to": { "kind": "change:text", "where": { "after": "held" } }, "highlight": ["held"] } }
  ],
  "suggestions": [
    { "label": "Grant on a tie", "set": { "tie": "grant" } },
    { "label": "Defer on a tie", "set": { "tie": "defer" } },
    { "label": "Crash P3", "action": "crash", "target": "P3", "at": { "ms": 2 } }
  ],
  "takeaway": {
    "text": "A total order on requests gives mutual exclusion with 2(N − 1) messages per entry. Every process must answer, so one crash blocks all.",
    "omits": "Lost messages are not retransmitted, and each process enters once."
  }
}
`
