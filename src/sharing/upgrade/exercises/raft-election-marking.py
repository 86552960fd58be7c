@always
def one_leader_per_term():
    """No two servers lead the same term"""
    leaders = [s for s in states(Server) if s.role == "leader" and hasattr(s, "current_term")]
    return len({s.current_term for s in leaders}) == len(leaders)


def form_of(message, term_field):
    """What a message says, apart from its term and its two ends"""
    ends = [message["sender"], message["receiver"]]
    fields = [(k, v) for k, v in message["fields"].items() if k != term_field]
    return message["name"], {k: [ends.index(v)] if v in ends else v for k, v in fields}


def winning_vote():
    """Messages may have any names, so a vote is whatever has just made its receiver the leader"""
    elected = history("elected")
    if (previous("elections", len(elected)) or 0) == len(elected):
        return None
    term, leader = elected[-1]
    for m in messages():
        if m["ended"] == true_time() and m["state"] == "delivered" and m["receiver"] == leader:
            names = [k for k, v in m["fields"].items() if v is not True and v == term]
            if len(names) == 1:
                return names[0], form_of(m, names[0])
    return None


@always
def no_stale_vote():
    """No server gives a second vote in a term older than that of another of its votes"""
    total = sent()
    if previous("sent", total) == total:
        return True
    known = previous("vote", None)
    vote = known or winning_vote()
    previous("vote", vote)
    if not vote:
        return True
    term_field, form = vote
    new = sent(form[0]) - (previous("votes", sent(form[0])) or 0)
    if new == 0:
        return True
    for m in messages(last=new + 8) if known else messages():
        if m["name"] != form[0] or (known and m["sent"] < true_time()):
            continue
        voter, term = m["sender"], m["fields"].get(term_field)
        if not isinstance(term, int) or term <= 0 or form_of(m, term_field) != form:
            continue
        latest = max(previous(voter, None) or 0, term)
        previous(voter, latest)
        # A server that remembers its vote in every term may safely vote in an old one.
        if previous((voter, term), m["receiver"]) not in (None, m["receiver"]) and term < latest:
            return violation(f"{voter} has voted in term {latest}, but votes again in term {term}.")
    return True


@sometimes
def leader_replaced():
    """One leader is replaced by another"""
    return len({leader for term, leader in history("elected")}) > 1
