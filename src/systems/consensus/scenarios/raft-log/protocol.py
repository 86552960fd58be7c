"""Raft: log replication (Ongaro and Ousterhout, 2014)

The leader appends each request to its log, and commits it once a majority stores it. A server
votes only for a log as up to date as its own, so later leaders have every committed entry.
The comments give the rules of the paper's Figure 2, with their numbers.
"""

BUG = param("bug", ["none", "no-check", "no-repair", "no-restriction",
                    "old-terms", "log-lost", "no-filter", "local-reads"])
BY_HAND = param("byHand", False)
RETRY = param("retry", True)
SKIP_PENDING = param("skipPending", False)
SLOW = param("network", ["fast", "slow"]) == "slow"
HEARTBEAT, RETRY_MS, THINK_MS = (75, 60, 1) if SLOW else (10, 25, 40)
TIMEOUT = 150 if BY_HAND or SLOW else 20  # ms

def describe(i, entry):
    _, (_, _, value) = entry
    return f"entry {i} (x={value})" if value else f"entry {i} (a read)"

class Server(Node):
    count = param("servers", [3, 5])
    durable = ["term", "voted_for"] + ([] if BUG == "log-lost" else ["log"])

    def init(self):
        self.term, self.voted_for, self.role = 0, None, "follower"
        self.log, self.commit_index = [(0, None)], 0  # (term, command)
        self.x, self.serials = 0, {}  # the state machine
        self.peers = others(self)
        self.reset_timer()

    def reset_timer(self):
        self.set_timer("timeout", TIMEOUT + self.random(TIMEOUT))

    def observe(self, term):
        # All servers: adopt any higher term, and become a follower.
        if term > self.term:
            if self.role == "leader":
                self.because("steps down", f"it sees the higher term {term}")
                self.reset_timer()
            self.term, self.voted_for, self.role = term, None, "follower"

    def on_timeout(self):
        if self.role == "leader":  # It is time for a heartbeat.
            return self.broadcast()
        self.because("starts an election", "it has heard from no current leader in time")
        # Candidates: increment the term, vote for self, reset the timer and request votes.
        self.term, self.role = self.term + 1, "candidate"
        self.voted_for, self.votes = self.id, {self.id}
        last = (self.log[-1][0], len(self.log))
        self.send(self.peers, "request_vote", term=self.term, last=last)
        self.reset_timer()

    def on_request_vote(self, sender, term, last):
        self.observe(term)
        # 1. Refuse a candidate of an earlier term.
        # 2. Grant the term's one vote if the candidate's log is at least as up to date.
        behind = last < (self.log[-1][0], len(self.log)) and BUG != "no-restriction"
        granted = term == self.term and self.voted_for in (None, sender) and not behind
        if granted:
            self.because(f"votes for {sender}",
                         "this variant does not compare the logs" if BUG == "no-restriction"
                         else f"its vote is free, and {sender}’s log is at least as up to date")
            self.voted_for = sender
            self.reset_timer()
        elif behind:
            self.because(f"votes against {sender}", "its own log is more up to date")
        elif term == self.term:
            self.because(f"votes against {sender}", f"it has already voted in term {term}")
        self.send(sender, "vote", term=self.term, granted=granted)

    def on_vote(self, sender, term, granted):
        self.observe(term)
        if self.role == "candidate" and term == self.term and granted:
            self.votes.add(sender)
            if len(self.votes) > Server.count / 2:
                self.because("becomes leader", f"it counts {len(self.votes)} votes, a majority")
                self.role = "leader"
                self.next_index = {s: len(self.log) for s in self.peers}
                self.match_index = {s: 0 for s in self.peers}
                self.broadcast()

    def on_request(self, sender, serial, value):  # None is a read.
        if self.role == "leader" and value is None and BUG == "local-reads":
            self.because(f"answers x={self.x} at once",
                         "this variant reads without asking a majority")
            self.send(sender, "reply", serial=serial, x=self.x)
        elif self.role == "leader":
            # Leaders: append a client's command, and answer once it has been applied.
            entry = (self.term, (sender, serial, value))
            if SKIP_PENDING and entry in self.log[self.commit_index + 1:]:
                return
            self.log.append(entry)
            self.broadcast()

    @operation(value=range(1, 1000))
    def write(self, value):  # The user is at this server, so no partition keeps the request away.
        """Append a write of x"""
        if self.role != "leader":
            return self.because("refuses the write", "it is not the leader")
        i = len(self.log)
        record("asked", value)
        record("ops", ((self.id, self.term, i), "call", "write", value, self.now()))
        self.log.append((self.term, (self.id, i, value)))
        self.broadcast()

    def broadcast(self):
        for peer in self.peers:
            self.replicate(peer, self.next_index[peer])
        self.set_timer("timeout", HEARTBEAT)

    def replicate(self, peer, i):  # Sends entry i, if there is one.
        self.next_index[peer] = i
        self.send(peer, "append", term=self.term, i=i, entries=self.log[i:i + 1],
                  prev_term=self.log[i - 1][0], commit=self.commit_index)

    def on_append(self, sender, term, i, entries, prev_term, commit):
        self.observe(term)
        if term == self.term:
            self.role = "follower"
            self.reset_timer()
        # 1. Refuse a leader of an earlier term.
        # 2. Refuse unless the log has the preceding entry, with the same term.
        ok = term == self.term and i <= len(self.log) and (
            self.log[i - 1][0] == prev_term or BUG == "no-check")
        index = i - 1 + len(entries) if ok else i - 1
        # 3. Delete an entry that conflicts with a new one, and all that follow it.
        # 4. Append the entries that the log does not have yet.
        if ok and self.log[i:index + 1] != entries:
            if i < len(self.log):
                self.because(f"replaces {describe(i, self.log[i])}",
                             f"the leader {sender} has another entry there")
            self.log[i:] = entries
        # 5. Commit what the leader has committed, as far as the logs are known to match.
        self.commit(min(commit, index) if ok else 0)
        self.send(sender, "appended", term=self.term, ok=ok, index=index)

    def on_appended(self, sender, term, ok, index):
        self.observe(term)
        if self.role != "leader" or term != self.term:
            return
        if ok and index > self.match_index[sender]:
            # Leaders: after a success, update the follower's next and match indexes.
            self.match_index[sender], self.next_index[sender] = index, index + 1
            # Leaders: commit up to n if a majority stores entry n, and it is of the current term.
            n = sorted(self.match_index.values())[(Server.count - 1) // 2]
            if self.log[n][0] == self.term or BUG == "old-terms":
                self.commit(n)
            elif n > self.commit_index:
                self.because(f"does not commit entry {n}",
                             "a leader counts copies only for entries of its own term")
            if index + 1 < len(self.log):
                self.replicate(sender, index + 1)
        elif not ok and self.match_index[sender] < index < self.next_index[sender]:
            # Leaders: after a mismatch, step back by one entry and retry.
            if BUG != "no-repair":
                self.replicate(sender, index)

    def commit(self, index):
        # All servers: apply each newly committed entry to the state machine, in order.
        for i in range(self.commit_index + 1, index + 1):
            self.commit_index, (client, serial, value) = i, self.log[i][1]
            record("applied", (i, self.log[i]))
            if self.role == "leader":
                self.because(f"commits {describe(i, self.log[i])}", self.commit_rule(i, index))
            # A retransmitted request may be in the log twice, but takes effect once (section 8).
            if serial > self.serials.get(client, 0) or BUG == "no-filter":
                self.x, self.serials[client] = value or self.x, serial
            elif value and self.role == "leader":
                self.because(f"treats the write of x={value} as a duplicate",
                             f"it has already applied this request from {client}" if BY_HAND
                             else f"it has already applied {client}’s serial number {serial}")
            if self.role == "leader":
                record("committed", (self.term, i, self.log[i]))
                if client in nodes(Client):
                    self.send(client, "reply", serial=serial, x=self.x)
                elif self.log[i][0] == self.term:
                    record("ops", ((client, self.term, i), "return", "write", value, self.now()))

    def commit_rule(self, i, last):
        if self.log[i][0] == self.term:
            holders = {self.id} | {peer for peer in self.peers if self.match_index[peer] >= i}
            return f"a majority ({listed(holders)}) has stored it"
        if self.log[last][0] == self.term:
            return "a majority has stored a later entry of the current term"
        return "this variant counts copies even for an entry of an earlier term"

class Client(Node):
    count = 2
    durable = ["serial"] if BY_HAND else []

    def init(self):
        self.todo = [] if BY_HAND else [[1, 2, None], [None, 3, None]][self.index - 1]
        self.serial, self.leader = 1, nodes(Server)

    def start(self):
        if BY_HAND:
            self.serial += 1  # A crash may have interrupted a request.
        else:
            self.set_timer("call", 30 * self.index + self.random(30))

    @operation(value=range(1, 1000))
    def write(self, value):
        """Write x"""
        record("asked", value)
        self.todo.append(value)
        if len(self.todo) == 1:
            self.on_call()

    @operation
    def read(self):
        """Read x"""
        self.write(None)

    def on_call(self):
        self.kind = "write" if self.todo[0] else "read"
        record("ops", (self.id, "call", self.kind, self.todo[0], self.now()))
        record(f"serials of {self.id}", self.serial)
        self.send_request()

    def on_retry(self):
        self.because("resends its request to all servers", "no leader has answered in time")
        self.send_request()

    def send_request(self):
        self.send(self.leader, "request", serial=self.serial, value=self.todo[0])
        self.leader = nodes(Server)  # A retransmission goes to all.
        # An hour outlasts the run, but a user can fire the timer.
        self.set_timer("retry", RETRY_MS if RETRY else 3_600_000)

    def on_reply(self, sender, serial, x):
        if serial == self.serial and self.time_left("retry") is not None:
            record("ops", (self.id, "return", self.kind, x, self.now()))
            self.todo, self.serial, self.leader = self.todo[1:], serial + 1, sender
            self.cancel_timer("retry")
            if self.todo:
                self.set_timer("call", self.random(THINK_MS))

@always
def state_machine_safety():
    """No two servers apply different entries at one index"""
    applied = history("applied")
    latest = dict(applied)
    if len(set(applied)) == len(latest):
        return True
    index = min(i for i, entry in applied if entry != latest[i])
    return violation(f"Two different entries are applied at index {index}")

@always
def leader_completeness():
    """A leader holds every entry that was committed in an earlier term"""
    for s in states(Server):
        for term, i, entry in history("committed") if s.role == "leader" else []:
            if term < s.term and s.log[i:i + 1] != [entry]:
                return violation(f"{s.id} leads term {s.term} without the committed entry {i}")
    return True

@always
def log_matching():
    """Two logs with the same term at an index are identical up to it"""
    servers = states(Server)
    for a, b in [(a, b) for a in servers for b in servers if a.index < b.index and a.log != b.log]:
        i = max(i for i, (x, y) in enumerate(zip(a.log, b.log)) if x[0] == y[0])
        if a.log[:i + 1] != b.log[:i + 1]:
            return violation(f"{a.id} and {b.id} share a term at index {i}, but their logs differ")
    return True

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
def linearizability():
    """The clients' history is linearizable"""
    if linearizable(history("ops"), initial=0):
        return True
    client, _, _, value, _ = history("ops")[-1]
    text = f"{client} reads {value}, which no order of the operations allows"
    kept, reusers = without_reused_serials(history("ops"))
    if reusers and linearizable(kept, initial=0):
        return violation(f"{text}, because {listed(reusers)} reused a serial number after a reboot",
                         assumption="unique-serial-numbers")
    return violation(text)

def why_unanswered(client):
    """The setback that a retry would overcome, or None"""
    leaders = [s for s in states(Server) if s.role == "leader"]
    if not leaders or client.time_left("retry") is None:
        return None
    leader = max(leaders, key=lambda s: s.term)
    if any(m["name"] == "reply" and m["state"] != "delivered" and m["receiver"] == client.id
           and m["fields"]["serial"] == client.serial for m in messages(without=["append"])):
        return "the reply has not reached it"
    if (leader.term, (client.id, client.serial, client.todo[0])) not in leader.log:
        return f"{leader.id} has not received its request as the leader of term {leader.term}"

@eventually
def progress():
    """Every request is answered"""
    waiting = [client for client in states(Client) if client.todo]
    for client in waiting:
        if RETRY or not why_unanswered(client):
            return violation(f"{client.id} still waits for a reply")
    return not waiting or violation(
        f"{waiting[0].id} still waits for a reply, because {why_unanswered(waiting[0])}, "
        "and it does not retry", assumption="retries")

faults(loss=True, duplication=True, reordering=True, reboot=[Server])
if SLOW:
    latency(8, 12)
run_for(900 if BY_HAND else 3000 if SLOW else 600)
