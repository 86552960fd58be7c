"""Finish Raft’s election"""

# A Raft server is both a voter and a candidate. Here the two roles run on separate machines.


class Voter(Node):
    count = 3
    durable = []

    def init(self):
        self.current_term = 0
        self.voted_for = None

    def on_request_vote(self, sender, term):
        # Decide whether to send "vote" to the candidate.
        pass


# Everything below is locked, except the calls of show() and lanes().


class Candidate(Node):
    count = 2

    def init(self):
        self.term = 0
        self.role = "follower"
        self.votes = set()
        self.heard = set()  # the votes of all terms

    def start(self):
        self.wait()

    def wait(self):
        self.set_timer("timeout", 40 + self.random(40))

    def on_timeout(self):
        self.term += 1
        self.role = "candidate"
        self.votes = set()
        record("asked", (self.id, self.term))
        self.send(nodes(Voter), "request_vote", term=self.term)
        self.wait()

    def on_vote(self, sender, term, granted=True):
        if not granted or (sender, term) in self.heard:
            return
        self.heard.add((sender, term))
        record("votes", (sender, term, self.id))
        if self.role == "candidate" and term == self.term:
            self.votes.add(sender)
            if len(self.votes) > len(nodes(Voter)) / 2:
                self.role = "leader"
                record("elected", (term, self.id))
                self.cancel_timer("timeout")
                self.on_next_heartbeat()

    def on_next_heartbeat(self):
        if self.role == "leader":
            self.send([c for c in nodes(Candidate) if c != self.id], "heartbeat", term=self.term)
            self.set_timer("next_heartbeat", 35)

    def on_heartbeat(self, sender, term):
        assert sender in nodes(Candidate), "Only a leader sends heartbeats."
        if term >= self.term:
            self.term = term
            self.role = "follower"
            self.wait()


@always
def election_safety():
    """Each term has at most one leader"""
    elected = history("elected")
    return len(elected) == len({term for term, leader in elected})


@always
def one_vote_per_term():
    """A voter votes only when asked, and for one candidate in each term"""
    votes = history("votes")
    for voter, term, candidate in votes[-1:]:
        if (candidate, term) not in history("asked"):
            return violation(f"{voter} votes for {candidate} in term {term}, without being asked.")
        if any((voter, term, other) in votes for other in nodes(Candidate) if other != candidate):
            return violation(f"{voter} votes for both candidates in term {term}.")
    return True


@eventually
def leader_elected():
    """Exactly one candidate leads"""
    return sum(c.role == "leader" for c in states(Candidate)) == 1


@sometimes
def split_vote():
    """Both candidates get votes in term 1"""
    return len({candidate for voter, term, candidate in history("votes") if term == 1}) == 2


@sometimes
def leader_replaced():
    """One leader is replaced by another by 300 ms"""
    return len({leader for term, leader in history("elected")}) == 2 and true_time() <= 300


show(Candidate, "term", "votes", status="role")
lanes("C1", Voter, "C2")
faults(loss=True, duplication=True, reordering=True, late=True)
faults(reboot=[Voter], crash={Voter: 1, Candidate: 1})
run_for(1200)
