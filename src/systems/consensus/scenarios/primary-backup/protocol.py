"""Primary-backup replication with a view server

A view server names a primary and a backup, and replaces one that stops pinging. The primary
answers only after its backup has confirmed, as in the labs of MIT 6.824 and DSLabs. That two hosts
must know of an update before the client is answered goes back to Alsberg and Day (1976).
"""

WAIT_FOR_ACK = param("acknowledge", True)
TRANSFER = param("transfer", True)
FENCING = param("fencing", True)
FORWARD_READS = param("reads", ["forwarded", "local"]) == "forwarded"
FILTER = param("filter", True)
FAILOVER = param("failover", True)
BY_HAND = param("byHand", False)
RETRY = param("retry", True)
SAVE_SERIALS = param("serials", False)
ASYNCHRONOUS = param("replication", ["synchronous", "asynchronous"]) == "asynchronous"
RETRY_MS = 20 if RETRY else 3_600_000  # An hour outlasts the run, but a user can fire the timer.

class ViewServer(Node):
    durable = ["view", "acked"]

    def init(self):
        self.view = FIRST_VIEW  # (number, primary, backup)
        self.acked, self.alive = 1, set()
        self.set_timer("tick", 30)

    def on_ping(self, sender, ready):
        self.alive.add(sender)
        if (ready, sender) == self.view[:2]:
            self.acked = ready
        self.send(sender, "view", view=self.view)

    def on_tick(self):  # Only a member of the old view may become primary.
        number, *old = self.view
        new = [s for s in old if s in self.alive]
        silent = [s for s in old if s and s not in self.alive]
        if new and FAILOVER and (self.acked == number or not WAIT_FOR_ACK):
            new += [s for s in nodes(Server) if s in self.alive - set(old)] + [None]
            if new[:2] != old:
                self.view = (number + 1, *new[:2])
                self.because(describe_change(old, new),
                             f"it has had no ping from {silent[0]} for 30 ms" if silent
                             else "an idle server has pinged")
        elif silent and not FAILOVER:
            self.because(f"does not replace {silent[0]}", "this variant never changes the view")
        elif silent and not new:
            self.because(f"does not replace {silent[0]}",
                         "no other server is sure to have the data")
        elif silent:
            self.because(f"does not replace {silent[0]}",
                         f"{old[0]} has not confirmed that its backup has the data")
        self.alive = set()
        self.set_timer("tick", 30)

class Server(Node):
    count = 3
    durable = ["view", "ready", "x", "replies", "pending"]

    def init(self):
        self.view = FIRST_VIEW
        self.ready = 1  # the last view whose state transfer is complete
        self.x, self.replies, self.pending = 0, {}, None
        self.set_timer("heartbeat", 20 + self.index)

    def on_heartbeat(self):
        self.send(nodes(ViewServer), "ping", ready=self.ready)
        self.set_timer("heartbeat", 20)

    def on_view(self, sender, view):
        if view[0] > self.view[0]:
            self.view, self.pending = view, None
        number, primary, backup = self.view
        if primary == self.id and not (backup and TRANSFER):
            if backup and self.ready < number:
                self.because(f"sends no state to {backup}", "this variant has no state transfer")
            self.ready = number
        elif primary == self.id and self.ready < number:
            self.because(f"copies x = {self.x} to {backup}",
                         "a new backup needs the data before clients are served")
            self.send(backup, "state", view=self.view, data=(self.x, self.replies))

    def on_state(self, sender, view, data):
        if view[0] > self.ready:
            self.view, self.ready, (self.x, self.replies) = view, view[0], data
        self.send(sender, "installed", number=view[0])

    def on_installed(self, sender, number):
        self.ready = max(self.ready, number)

    def on_request(self, sender, op):
        number, primary, backup = self.view
        if primary != self.id or self.ready < number:
            return self.because("ignores the request", f"it is not the primary of view {number}"
                                if primary != self.id else f"{backup} has not confirmed its copy")
        if backup and (op[2] == "write" or FORWARD_READS):
            self.pending = self.pending or op  # one at a time, to keep the order
            self.because(f"forwards the {self.pending[2]} to {backup}",
                         "the backup needs a copy" if is_answered_early(self.pending)
                         else "the backup must confirm it first")
            self.send(backup, "forward", number=number, op=self.pending)
            if op == self.pending and is_answered_early(op):
                self.because(f"answers before {backup} has confirmed the write",
                             "this variant replicates asynchronously")
                self.send(sender, "reply", op=op, result=self.execute(*op))
        else:
            self.because("answers alone", "this variant reads without asking the backup"
                         if backup else "it has no backup")
            self.send(sender, "reply", op=op, result=self.execute(*op))

    def on_forward(self, sender, number, op):
        if number != self.view[0] and FENCING:
            self.because(f"rejects {sender}’s {op[2]}",
                         f"its own view is {self.view[0]}, but {sender}’s is {number}")
            self.send(sender, "reject", view=self.view)
        else:
            if number != self.view[0]:
                self.because(f"accepts {sender}’s {op[2]}",
                             "this variant does not check the sender’s view")
            self.execute(*op)
            self.send(sender, "ack", number=number, op=op)

    def on_reject(self, sender, view):
        self.on_view(sender, view)

    def on_ack(self, sender, number, op):
        if number == self.view[0] and op == self.pending:
            self.pending = None
            if not is_answered_early(op):
                self.send(op[0], "reply", op=op, result=self.execute(*op))

    def execute(self, client, serial, kind, value):  # at most once
        if serial > self.replies.get(client, [0])[0] or not FILTER:
            self.x = value if kind == "write" else self.x
            self.replies[client] = (serial, self.x)
        else:
            self.because(f"treats {client}’s {kind} as a duplicate",
                         f"it has already executed {client}’s request number {serial}")
        return self.replies[client][1]

class Client(Node):  # C1 writes 1, 2, 3, … to x, and C2 reads it.
    count = 2
    durable = ["serial"] if SAVE_SERIALS else []

    def init(self):
        self.view, self.serial, self.op = FIRST_VIEW, 0, None
        if not BY_HAND:
            self.set_timer("call", self.random(100))

    def on_call(self):
        if self.index == 1:
            self.write(self.serial + 1)
        else:
            self.read()

    @operation
    def write(self, value=1):
        """Write to x"""
        self.request("write", value)

    @operation
    def read(self):
        """Read x"""
        self.request("read", None)

    def request(self, *work):
        if self.op:
            self.because("refuses the new call", "a client makes one call at a time")
        else:
            self.serial += 1
            self.op = (self.id, self.serial, *work)
            record("calls", (self.id, "call", *work))
            record(f"serials of {self.id}", self.serial)
            self.on_view(None, self.view)

    def on_view(self, sender, view):
        self.view = view
        if self.op:
            self.send(view[1], "request", op=self.op)
            self.set_timer("timeout", RETRY_MS)

    def on_timeout(self):
        self.because("asks V who is primary", f"its {self.op[2]} is still not answered")
        self.send(nodes(ViewServer), "ping", ready=None)
        self.set_timer("timeout", RETRY_MS)

    def on_reply(self, sender, op, result):
        if op == self.op:
            record("calls", (self.id, "return", op[2], result))
            self.op = None
            self.cancel_timer("timeout")
            if self.now() < 300 and not BY_HAND:
                self.set_timer("call", self.random(100 * self.index))

def is_answered_early(op):
    return ASYNCHRONOUS and op[2] == "write"

def describe_change(old, new):
    if new[0] != old[0]:
        return f"makes {new[0]} the primary"
    return f"makes {new[1]} the backup" if new[1] else "drops the backup"

FIRST_VIEW = (1, *nodes(Server)[:2])

def without_reused_serials(events):
    """The history without the answers to reused serial numbers, and the clients that got them"""
    kept, reusers, calls = [], set(), {}
    for event in events:
        client = event[0]
        calls[client] = calls.get(client, 0) + (event[1] == "call")
        serials = history(f"serials of {client}")[:calls[client]]
        if event[1] == "return" and serials and serials[-1] in serials[:-1]:
            reusers.add(client)
        else:
            kept.append(event)
    return kept, sorted(reusers)

@always
def one_copy():
    """The clients' history is linearizable"""
    if linearizable(history("calls"), initial=0):
        return True
    client, _, _, value = history("calls")[-1]
    text = f"{client} reads {value}, which no order of the operations allows"
    kept, reusers = without_reused_serials(history("calls"))
    if reusers and linearizable(kept, initial=0):
        return violation(f"{text}, because {listed(reusers)} reused a serial number after a reboot",
                         assumption="unique-serial-numbers")
    return violation(text)

def why_unanswered(client):
    """The setback that a retry would overcome, or None"""
    number, primary, _ = states(ViewServer, crashed=True)[0].view
    own = [m for m in messages(without=["ping", "view"]) if m["fields"].get("op") == client.op]
    missing = [m for m in own if m["state"] != "delivered"]
    if primary not in [s.id for s in states(Server)]:
        return None
    if missing:
        return f"the {missing[-1]['name']} has not reached {missing[-1]['receiver']}"
    if not any(m["fields"].get("number") == number for m in own):
        return f"the primary {primary} has not taken up its request"

@eventually
def answered():
    """Every call returns, unless both copies fail, or one fails during a view change"""
    v = states(ViewServer, crashed=True)[0]
    up = [s.is_running() for s in states(Server, crashed=True) if s.id in v.view[1:]]
    is_blocked = not (any(up) if v.acked == v.view[0] else all(up))
    waiting = [c for c in states(Client) if c.op and not is_blocked]
    for client in waiting:
        if RETRY or not why_unanswered(client):
            return violation(f"{client.id} still waits for a reply")
    return not waiting or violation(
        f"{waiting[0].id} still waits for a reply, because {why_unanswered(waiting[0])}, "
        "and it does not retry", assumption="retries")

faults(loss=True, duplication=True, reordering=True)
faults(crash={Server: 1}, reboot=[Server, ViewServer])
run_for(600)
