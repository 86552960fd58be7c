def latest_votes(count):
    """Any number of other messages may have been sent after them."""
    last = count
    while True:
        votes = [m for m in messages(last=last) if m["name"] == "vote" and m["sender"] != m["receiver"]]
        if len(votes) >= count:
            return votes[-count:]
        last *= 4


@always
def no_stale_vote():
    """No voter votes in a term older than that of its last vote"""
    # A vote is judged when it is sent, because the network may reorder votes.
    new = sent("vote") - (previous("votes", sent("vote")) or 0)
    if new == 0:
        return True
    for vote in latest_votes(new):
        if vote["receiver"] not in nodes(Candidate):
            continue
        voter, term = vote["sender"], vote["fields"]["term"]
        if not vote["fields"].get("granted", True):
            continue
        latest = previous(voter, term) or 0
        if term < latest:
            return violation(f"{voter} has voted in term {latest}, and now votes in term {term}.")
    return True
