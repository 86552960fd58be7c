"""Raft: leader election (Ongaro and Ousterhout, 2014)

A server that hears from no leader stands for the next term. Each server has one vote in a term,
and a leader needs a majority. Random timeouts make split votes rare.
"""

RANDOM_TIMEOUTS = param("randomTimeouts", True)
ONE_VOTE = param("oneVote", True)
COUNT_ONCE = param("countOnce", True)
CHECK_TERM = param("checkTerm", True)
STEP_DOWN = param("stepDown", True)
SAVED = param("saved", ["both", "term", "vote"])
BY_HAND = param("byHand", False)


class Server(Node):
    count = param("servers", [5, 3])
    durable = {"both": ["current_term", "voted_for"],
               "term": ["current_term"], "vote": ["voted_for"]}[SAVED]

    def init(self):
        self.current_term, self.voted_for = 0, None
        self.role, self.votes = "follower", []
        self.peers = others(self)
        record("boots", self.id)
        self.reset_timer()

    def reset_timer(self):
        self.set_timer("timeout", 150 + (self.random(150) if RANDOM_TIMEOUTS else 0))

    def observe(self, term):
        # A higher term makes any server a follower.
        if term > self.current_term:
            if self.role == "leader":
                if not STEP_DOWN:
                    self.because("goes on leading", f"this variant ignores the higher term {term}")
                    return
                self.because("steps down", f"it sees the higher term {term}")
                self.cancel_timer("heartbeat_due")
                self.reset_timer()
            self.current_term, self.voted_for = term, None
            self.role = "follower"

    def on_timeout(self):
        self.because("starts an election", "it has heard from no current leader in time")
        self.elect()

    @operation
    def elect(self):
        """Start an election"""
        if self.role == "leader":
            return
        self.current_term += 1
        self.role, self.voted_for = "candidate", self.id
        self.votes = [self.id]
        self.send(self.peers, "request_vote", term=self.current_term)
        self.reset_timer()

    def on_request_vote(self, sender, term):
        self.observe(term)
        free = self.voted_for in (None, sender) or not ONE_VOTE
        granted = term == self.current_term and free
        if granted:
            self.because(f"votes for {sender}", f"it has no other vote on record for term {term}"
                         if ONE_VOTE else "this variant allows several votes in a term")
            self.voted_for = sender
            self.reset_timer()
        elif term == self.current_term:
            self.because(f"votes against {sender}", f"it has already voted in term {term}")
        self.send(sender, "vote", term=self.current_term, granted=granted)

    def on_vote(self, sender, term, granted):
        self.observe(term)
        stale = CHECK_TERM and term < self.current_term
        repeated = COUNT_ONCE and sender in self.votes
        if self.role != "candidate" or not granted or stale or repeated:
            return
        self.votes.append(sender)
        if len(self.votes) > Server.count / 2:
            self.because("becomes leader", f"it counts {len(self.votes)} votes, a majority")
            self.role = "leader"
            record("elected", (self.current_term, self.id))
            self.on_heartbeat_due()

    def on_heartbeat_due(self):
        # A heartbeat is an empty AppendEntries.
        self.cancel_timer("timeout")
        self.send(self.peers, "heartbeat", term=self.current_term)
        self.set_timer("heartbeat_due", 75)

    def on_heartbeat(self, sender, term):
        self.observe(term)
        if term < self.current_term:
            self.send(sender, "reject", term=self.current_term)
        elif self.role != "leader":
            self.role = "follower"
            self.reset_timer()

    def on_reject(self, sender, term):
        self.observe(term)


@always
def election_safety():
    """At most one leader is elected in a term"""
    first = {}
    for term, leader in history("elected"):
        if first.setdefault(term, leader) != leader:
            return violation(f"{first[term]} and {leader} both lead term {term}")
    return True


@eventually
def one_leader():
    """In the end exactly one server leads"""
    leaders = [s.id for s in states(Server) if s.role == "leader"]
    if len(leaders) > 1:
        return violation(f"{listed(leaders[:2])} both believe that they lead")
    return len(leaders) == 1 or violation("No running server leads")


faults(loss=True, duplication=True, reordering=True,
       reboot=[Server], pause=[Server], crash={Server: 1})
latency(8, 12)
run_for(1500 if BY_HAND else 4000)
