"""Finish Raft’s election"""


class Server(Node):
    count = 3
    durable = []

    def init(self):
        self.current_term = 0
        self.voted_for = None
        self.role = "follower"
        self.votes = set()

    def start(self):
        self.wait()

    def wait(self):
        self.set_timer("timeout", 50 + self.random(50))

    def others(self):
        return [s for s in nodes(Server) if s != self.id]

    def observe(self, term):
        if term > self.current_term:
            self.current_term = term
            self.voted_for = None
            self.role = "follower"

    def on_timeout(self):
        self.wait()
        if self.role == "leader":
            return
        self.current_term += 1
        self.role = "candidate"
        self.voted_for = self.id
        self.votes = {self.id}
        self.send(self.others(), "request_vote", term=self.current_term)

    def on_request_vote(self, sender, term):
        # Decide whether to send "vote" to the candidate.
        pass

    def on_vote(self, sender, term):
        if self.role == "candidate" and term == self.current_term:
            self.votes.add(sender)
            if len(self.votes) > Server.count / 2:
                self.role = "leader"
                record("elected", (term, self.id))
                self.on_heartbeat_due()

    def on_heartbeat_due(self):
        if self.role == "leader":
            self.send(self.others(), "heartbeat", term=self.current_term)
            self.set_timer("heartbeat_due", 40)

    def on_heartbeat(self, sender, term):
        self.observe(term)
        if term == self.current_term:
            self.role = "follower"
            self.wait()


@always
def election_safety():
    """Each term has at most one leader"""
    elected = set(history("elected"))
    return len(elected) == len({term for term, leader in elected})


@eventually
def leader_elected():
    """Exactly one server leads"""
    return sum(s.role == "leader" for s in states(Server)) == 1


show(Server, "current_term", "voted_for", status="role")
faults(loss=True, duplication=True, reordering=True, reboot=[Server])
run_for(1200)
