import { FORMAT } from '../format.ts'

export const twoMachines = `{
  "format": ${FORMAT},
  "title": "Request and reply",
  "hosts": [{ "name": "A" }, { "name": "B" }],
  "processes": [
    { "name": "client", "host": "A", "args": { "do": [
      { "send": { "to": "server", "message": "DOUBLE", "value": 21 }, "as": "answer" }
    ] } },
    { "name": "server", "host": "B", "args": { "do": [
      { "receive": { "as": "number" } },
      { "reply": { "message": "RESULT", "value": { "expr": "2 * number" } } }
    ] } }
  ]
}
`
