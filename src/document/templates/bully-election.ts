export const bullyElection = `{
  "id": "bully-election",
  "title": "Bully election",
  "asks": "The coordinator crashes. How do the others agree on a new one?",
  "from": "Garcia-Molina, Elections in a Distributed Computing System (1982), simplified",
  "pair": "timeoutMs",
  "switches": [
    { "key": "timeoutMs", "label": "Wait for OK", "kind": "choice", "default": "20", "fix": "20",
      "values": [
        { "value": "20", "label": "20 ms" },
        { "value": "1", "label": "1 ms, less than a round trip (faulty)" }
      ] }
  ],
  "hosts": [{ "name": "P", "count": 4, "label": "process" }],
  "groups": [{ "name": "everyone", "number": 1 }],
  "processes": [
    { "name": "node", "host": "P", "restarts": true, "args": { "do": [
      { "show": { "rows": ["leader"], "status": "state", "bars": ["electing"] } },
      { "joinGroup": { "group": "everyone" } },
      { "let": "boots = boots + 1; startedAt = now; call = boots > 1" },
      { "save": ["boots"] },
      { "let": "leader = max(node); state = 'follower'; deadline = now + 70 + 10 * self" },
      { "when": "self == leader and not call", "do": [
        { "let": "state = 'coordinator'; deadline = now + 5" }
      ] },
      { "while": "true", "do": [
        { "when": "call", "do": [
          { "let": "call = false; calledAt = now; deadline = now + timeoutMs" },
          { "let": "state = 'electing'; leader = 'none'" },
          { "post": { "to": "[p for p in peers if p > self]", "message": "ELECTION" } }
        ] },
        { "take": { "timeoutMs": "deadline - now" },
          "on": {
            "ELECTION": [
              { "post": { "to": "sender", "message": "OK" } },
              { "let": "call = state in ['follower', 'coordinator']" }
            ],
            "OK": [
              { "when": "state == 'electing'", "do": [
                { "let": "state = 'waiting'; deadline = now + 100" }
              ] }
            ],
            "COORDINATOR": [
              { "when": "sender > self",
                "do": [
                  { "let": "leader = sender; state = 'follower'; deadline = now + 70 + 10 * self" }
                ],
                "else": [{ "let": "call = state in ['follower', 'coordinator']" }] }
            ]
          },
          "timeout": [
            { "when": "state in ['electing', 'coordinator']",
              "do": [
                { "let": "leader = self; state = 'coordinator'; deadline = now + 50" },
                { "post": { "to": "everyone", "message": "COORDINATOR" } }
              ],
              "else": [{ "mark": "timeout" }, { "let": "call = true" }] }
          ] }
      ] }
    ] } }
  ],
  "interventions": [{ "timeMs": 30, "action": "crash", "target": "P4" }],
  "until": { "timeMs": 500 },
  "assertions": [
    { "id": "highest-wins", "label": "only the highest process wins",
      "says": "A process wins only if no higher one has been running since it called the election.",
      "always": "all(q.startedAt > p.calledAt for p in live(node) if p.state == 'coordinator' for q in live(node) if q > p)" },
    { "id": "leader-agreed", "label": "all agree on the leader",
      "says": "In the end, every live process follows the highest live process.",
      "eventually": "all(p.leader == max(live(node)) for p in live(node))", "withinMs": 250 }
  ],
  "metrics": [{ "name": "winner", "label": "P1's leader at the end", "value": "P1.leader" }],
  "story": [
    { "id": "problem", "at": { "ms": 20 }, "title": "Leader election",
      "text": "The process with the highest number is the coordinator. It multicasts COORDINATOR every 50 ms as a heartbeat.",
      "highlight": ["COORDINATOR", "coordinator"] },
    { "id": "timeout", "at": { "kind": "scriptMarked" }, "title": "The coordinator crashes",
      "text": "P4 has crashed, and P1 is the first to miss its heartbeat.",
      "highlight": ["timeout", "crashed"], "ask": "winner" },
    { "id": "election", "title": "Higher processes take over",
      "at": { "kind": "change:text", "entity": "P2.node/state", "where": { "after": "waiting" } },
      "when": [{ "switch": "timeoutMs", "is": "=", "value": "20" }],
      "text": "P1 sends ELECTION to every higher process. Each live one answers OK and calls its own election. A process that gets an OK waits for the result.",
      "highlight": ["P1: ELECTION", "OK"] },
    { "id": "result", "at": { "ms": 120 }, "title": "No answer means victory",
      "when": [{ "switch": "timeoutMs", "is": "=", "value": "20" }],
      "text": "P{metric:winner} gets no OK within {switch:timeoutMs}. It concludes that all higher processes have crashed and announces itself.",
      "highlight": ["P3: COORDINATOR", "coordinator"] },
    { "id": "broken", "title": "Slow is mistaken for crashed",
      "at": { "kind": "violation", "entity": "highest-wins" },
      "when": [{ "switch": "timeoutMs", "is": "=", "value": "1" }],
      "text": "The timeout expires before an OK can arrive, so a process declares itself coordinator while a higher one is alive.",
      "highlight": ["coordinator"] }
  ],
  "predictions": [
    { "id": "winner", "question": "P1 calls an election. Who becomes coordinator?",
      "overrides": { "timeoutMs": "20" }, "metric": "winner",
      "choices": [
        { "text": "P1, which noticed first", "test": { "is": "=", "value": 1 } },
        { "text": "P2, the next in line", "test": { "is": "=", "value": 2 } },
        { "text": "P3, the highest alive", "test": { "is": "=", "value": 3 } }
      ],
      "because": "Any higher process overrules the caller. Only the highest live one is not overruled.",
      "reveal": { "to": { "kind": "messageTaken", "entity": "P3.node/COORDINATOR1", "nth": 2 },
        "highlight": ["coordinator"] } }
  ],
  "suggestions": [
    { "label": "Shorten the timeout", "set": { "timeoutMs": "1" } },
    { "label": "Restart P4", "action": "reboot", "target": "P4", "at": { "ms": 140 } },
    { "label": "Partition the network", "action": "cut", "target": "cable", "amount": 250, "at": { "ms": 140 } }
  ],
  "takeaway": {
    "text": "The highest live process wins, provided that a timeout really means a crash. A slow or partitioned network can produce two coordinators.",
    "today": "Raft and ZooKeeper require a majority of votes, so only one side of a partition can elect a leader."
  }
}
`
