import { FORMAT } from '../format.ts'

/** The survey's machines, a transaction and a process group, in a scenario for users to change. */
export const department = `{
  "format": ${FORMAT},
  "title": "A small department",
  "hosts": [
    { "name": "F", "role": "file-server",
      "disk": { "preset": "constant", "accessMs": 2, "count": 2 } },
    { "name": "W1", "role": "workstation" },
    { "name": "W2", "role": "workstation" },
    { "name": "P", "role": "pool", "count": 3 }
  ],
  "groups": [{ "name": "workers", "number": 1 }],
  "processes": [
    { "name": "bank", "host": "F", "program": "transaction-server", "restarts": true,
      "args": { "accounts": 2, "openingA": 10, "openingB": 15 } },
    { "name": "alice", "host": "W1", "startMs": 100, "args": { "do": [
      { "begin": { "at": "bank", "as": "t" } },
      { "repeat": { "times": 3, "do": [
        { "when": "t == 'refused'", "do": [
          { "sleep": { "ms": 100 } },
          { "begin": { "at": "bank", "as": "t" } }
        ] }
      ] } },
      { "when": "t == 'refused'", "do": [{ "exit": true }] },
      { "write": { "at": "bank", "transaction": { "variable": "t" }, "label": "A", "by": -5 },
        "as": "newA" },
      { "write": { "at": "bank", "transaction": { "variable": "t" }, "label": "B", "by": 5 },
        "as": "newB" },
      { "when": "'refused' in [newA, newB]", "do": [
        { "abort": { "at": "bank", "transaction": { "variable": "t" } }, "as": "outcome" }
      ], "else": [
        { "commit": { "at": "bank", "transaction": { "variable": "t" } }, "as": "outcome" }
      ] },
      { "readLabel": { "at": "bank", "label": "B" }, "as": "balance" }
    ] } },
    { "name": "bob", "host": "W2", "startMs": 200, "args": { "do": [
      { "send": { "to": "workers", "message": "DOUBLE", "value": 21 }, "as": "answer" }
    ] } },
    { "name": "worker", "host": "P", "restarts": true, "args": { "do": [
      { "joinGroup": { "group": "workers" } },
      { "while": "true", "do": [
        { "receive": { "as": "number" } },
        { "compute": { "ms": { "expr": "2 * self" } } },
        { "reply": { "message": "RESULT", "value": { "expr": "2 * number" } } }
      ] }
    ] } }
  ]
}
`
