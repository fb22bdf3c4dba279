package io.kubepods.oom.state;

import io.kubepods.oom.counters.Account;

/**
 * An {@link Account} with only zeros, in a shorter form. Most cgroups never have an OOM. This record keeps their names,
 * in case they are killed and removed while no agent runs.
 */
public record QuietAccount(long id, long parent, String podUid, String containerId, String name) {
    public QuietAccount {
        if (id < 0 || parent < 0) {
            throw new IllegalArgumentException("a negative id");
        }
    }

    /** Returns the account without its counters. */
    static QuietAccount of(Account account) {
        return new QuietAccount(
                account.id(), account.parent(), account.podUid(), account.containerId(), account.name());
    }

    Account toAccount() {
        return new Account(id, parent, podUid, containerId, name, 0, 0, 0, 0, 0, 0, 0);
    }
}
