def is_stale(client, value):
    """Whether a higher value was returned before the client's call. W writes ascending values."""
    events = history("operations")
    call = max(i for i, event in enumerate(events) if event[:2] == (client, "call"))
    return any(event[1] == "return" and event[3] > value for event in events[:call])


@observer(Client)
def requests(client, event):
    for _, stage, kind, value in event.recorded.get("operations", []):
        if stage == "call":
            client.begins(f"{kind} {client.number}")
            client.awaits("a reply", f"{client.id}’s {kind} is not answered")
        elif is_stale(client.id, value):
            client.completes(value, f"{client.id} reads the stale value {value}", wrong=True)
        else:
            client.completes(value, f"{client.id} {kind}s {value}")
