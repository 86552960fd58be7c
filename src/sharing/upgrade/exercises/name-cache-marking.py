@always
def uses_are_real():
    """The resolver uses the new address only after the move, and records the true time"""
    used = history("used")
    if previous("uses", len(used)) == len(used) or not used:
        return True
    time, address = used[-1]
    if time < true_time() - 0.001:
        return violation(f"A use at {true_time()} ms is recorded as one at {time} ms.")
    if address == "new" and not history("moved"):
        return violation("The resolver uses the new address before the name has moved.")
    return True


@sometimes
def old_address_used():
    """The resolver uses the old address"""
    return any(address == "old" for time, address in history("used")[-1:])
