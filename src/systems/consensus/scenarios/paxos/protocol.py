"""Single-decree Paxos

In phase 1, a proposer collects promises to refuse lower ballots. In phase 2, it proposes the value
of the highest ballot that they report, or else its own. Any two majorities share an acceptor, so
a value that a majority has accepted stays chosen (Lamport 2001, Paxos Made Simple).
"""

N = param("acceptors", [3, 5])
QUORUM = N // 2 + 1 if param("quorum", [2, 1]) == 2 else 1
KEEP_PROMISES = param("promises", True)
ADOPT = param("adopt", ["highest", "lowest", "off", "always"])
FORGET = param("forget", ["nothing", "promised", "accepted"])
BACK_OFF = param("backoff", True)
BY_HAND = param("byHand", False)
RETRY = param("retry", True)


class Acceptor(Node):
    count = N
    durable = {"promised", "accepted"} - {FORGET}

    def init(self):
        self.promised = 0
        self.accepted = None  # (ballot, value)

    def on_prepare(self, sender, ballot):  # Phase 1b
        if ballot < self.promised:
            self.refuse(sender, ballot)
        else:
            self.promised = ballot
            self.send(sender, "promise", ballot=ballot, last=self.accepted)

    def on_accept(self, sender, ballot, value):  # Phase 2b
        if ballot < self.promised and KEEP_PROMISES:
            self.refuse(sender, ballot)
            return
        if ballot < self.promised:
            self.because(f"accepts {named(value)}",
                         f"this variant breaks its promise for ballot {self.promised}")
        elif FORGET == "promised":
            self.because(f"accepts {named(value)}", "it remembers no promise for a higher ballot")
        else:
            self.because(f"accepts {named(value)}", "it has made no promise for a higher ballot")
        self.promised = max(self.promised, ballot)
        self.accepted = (ballot, value)
        record("votes", (self.accepted, self.id))
        self.send(sender, "accepted", ballot=ballot, value=value)

    def refuse(self, sender, ballot):
        self.because(f"refuses ballot {ballot}", f"it has promised ballot {self.promised}")
        self.send(sender, "nack", ballot=ballot, promised=self.promised)


class Proposer(Node):
    count = 2
    durable = ["ballot"]

    def init(self):
        self.ballot = self.index  # P1 uses 11, 21, …, and P2 12, 22, …
        self.seen = 0  # a rival ballot
        self.phase = "idle" if BY_HAND else "waiting"
        self.value = self.wanted = None if BY_HAND else "XY"[self.index - 1]
        if not BY_HAND:
            self.set_timer("propose", self.random(20))

    @operation
    def propose(self, value="X"):
        """Propose a value"""
        record("wanted", value)
        self.phase, self.value, self.wanted = "waiting", value, value
        self.on_propose()

    def on_propose(self):  # Phase 1a
        if self.phase != "waiting":
            self.because("tries a higher ballot", "no quorum has answered in time")
        self.ballot += 10
        while self.ballot < self.seen:
            self.ballot += 10
        self.phase, self.promises, self.votes = "phase 1", {}, set()
        self.send(nodes(Acceptor), "prepare", ballot=self.ballot)
        if RETRY:
            self.set_timer("propose", 30 + self.random(20))

    def on_promise(self, sender, ballot, last):  # Phase 2a
        if ballot != self.ballot or self.phase != "phase 1":
            return
        self.promises[sender] = last
        if len(self.promises) >= QUORUM:
            earlier = [each for each in self.promises.values() if each]
            if earlier and ADOPT in ("highest", "always"):
                highest, self.value = max(earlier)
                self.because(f"adopts {named(self.value)}",
                             f"that is the value of the highest ballot reported ({highest})")
            elif not earlier and ADOPT != "always":
                self.value = self.wanted
                self.because(f"proposes {named(self.value)}",
                             "no promise reports an accepted value")
            else:
                self.choose_wrongly(earlier)
            self.phase = "phase 2"
            self.send(nodes(Acceptor), "accept", ballot=ballot, value=self.value)

    def on_accepted(self, sender, ballot, value):
        if ballot == self.ballot and self.phase == "phase 2":
            self.votes.add(sender)
            if len(self.votes) >= QUORUM:
                self.because(f"decides {named(value)}",
                             f"a quorum ({listed(self.votes)}) has accepted it")
                self.phase = "decided"
                self.cancel_timer("propose")
                self.mark(f"decides {value}")
                record("decisions", value)

    def on_nack(self, sender, ballot, promised):
        if ballot == self.ballot and self.phase in ("phase 1", "phase 2"):
            self.because(f"gives up ballot {ballot}", f"{sender} has promised a higher one")
            self.phase, self.seen = "waiting", promised
            if RETRY:
                self.set_timer("propose", self.random(30) if BACK_OFF else 0)

    def choose_wrongly(self, earlier):  # The broken variants of phase 2a
        if ADOPT == "lowest":
            _, self.value = min(earlier)
            self.because(f"proposes {named(self.value)}", "this variant takes the lowest ballot")
        elif ADOPT == "always":
            self.value = "nothing"
            self.because("proposes “nothing”",
                         "this variant adopts a value even if none is reported")
        else:
            self.because(f"proposes {named(self.value)}",
                         "this variant ignores the reported values")


def named(value):  # In a sentence, a word needs quotation marks.
    return value if len(str(value)) == 1 else f"“{value}”"


def chosen():
    """The values that a quorum has accepted in one ballot"""
    votes = {}
    for proposal, acceptor in history("votes"):
        votes.setdefault(proposal, set()).add(acceptor)
    return sorted({value for (_, value), voters in votes.items() if len(voters) >= QUORUM})


@always
def agreement():
    """At most one value is chosen"""
    values = sorted(set(chosen() + history("decisions")))
    return len(values) <= 1 or violation(f"Both {listed(values[:2])} are chosen")


@always
def validity():
    """The chosen value is one that a proposer wanted"""
    wanted = history("wanted") + ([] if BY_HAND else ["X", "Y"])
    strange = [value for value in chosen() if value not in wanted]
    return not strange or violation(f"The value “{strange[0]}” is chosen, but nobody wanted it")


def why_undecided(proposer):
    """The setback that a retry would overcome, or None"""
    if proposer.seen > proposer.ballot:
        return f"its ballot {proposer.ballot} was refused"
    silent = {m["receiver"] if m["sender"] == proposer.id else m["sender"] for m in messages()
              if m["fields"]["ballot"] == proposer.ballot and m["state"] != "delivered"}
    if N - len(silent) < QUORUM:
        return f"a message to or from {listed(sorted(silent))} has not arrived"


@eventually
def termination():
    """Every running proposer decides"""
    waiting = [p for p in states(Proposer) if p.phase not in ("idle", "decided")]
    for proposer in waiting:
        if RETRY or not why_undecided(proposer):
            return violation(f"{proposer.id} has not decided")
    return not waiting or violation(
        f"{waiting[0].id} has not decided, because {why_undecided(waiting[0])}, "
        "and it does not retry", assumption="retries")


NEAREST = nodes(Acceptor)[1]
latency(2, 2.1)
latency(1.1, 1.2, sender=NEAREST)
latency(1.1, 1.2, receiver=NEAREST)
faults(loss=True, duplication=True, reordering=True)
faults(reboot=[Acceptor, Proposer], crash={Acceptor: N // 2, Proposer: 1})
run_for(600)
