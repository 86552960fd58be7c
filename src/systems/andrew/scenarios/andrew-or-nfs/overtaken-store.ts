/** E's store times out during a pause of the server. E opens the file again, and that request overtakes the store. */
export const OVERTAKEN_STORE = {
  parameters: { byHand: 'on', serverSpeedup: 4, files: 7 },
  faults: [
    '1s:call:E:open',
    '3s:call:E:write new',
    '4s:call:E:close',
    '4050ms:pause:S=8000000',
    '11.5s:call:E:open',
    '28s:call:E:close',
    '40s:call:E:open',
    '41s:call:E:read',
  ],
}
