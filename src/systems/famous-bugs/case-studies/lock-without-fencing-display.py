@observer(Client)
def increments(client, event):
    if event.handler == "on_retry" and event.sent:
        client.begins(f"increment {client.done + 1}")
        client.awaits("a confirmed write", f"{client.id} does not finish its increment")
    elif event.handler == "on_written":
        storage = states(Storage, crashed=True)[0]
        lost = storage.writes - storage.counter
        if lost:
            client.completes(
                "miscounted",
                f"After {client.id}’s write, the counter is {lost} too low",
                wrong=True,
            )
        else:
            client.completes("counted", f"{client.id} increments the counter")


@observer(Lock, "on_expiry")
def expired(lock, event):
    if event.before.holder is not None:
        lock.waits_for(event.before.holder)
