@always
def never_decreases():
    """No replica’s total decreases"""
    for r in states(Replica):
        before = previous(r.id, r.total) or 0
        if r.total < before:
            return violation(f"The total of {r.id} falls from {before} to {r.total}.")
    return True


@always
def only_what_was_heard():
    """A replica counts another’s clicks only if messages can have brought them"""
    for r in states(Replica):
        is_full = r.total == CLICKS * Replica.count
        if previous((r.id, "full"), is_full) or not is_full:
            continue
        links = {(m["sender"], m["receiver"]) for m in messages() if m["state"] == "delivered"}
        heard = {r.id}
        for _ in nodes(Replica):
            heard |= {sender for sender, receiver in links if receiver in heard}
        for other in nodes(Replica):
            if other not in heard:
                return violation(f"{r.id} counts every click, but has had no news of {other}.")
    return True
