package io.kubepods.node;

import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Decides which pods or containers to read in a tick: some every time, the others in turns, spread evenly.
 */
final class PollSchedule<T> {
    private final int ticksPerTurn;
    private final Predicate<T> needsEveryTick;
    private final Consumer<T> poll;
    /** The positions of the elements that need every tick. */
    private final BitSet everyTick = new BitSet();

    private boolean isOutdated = true;

    PollSchedule(int ticksPerTurn, Predicate<T> needsEveryTick, Consumer<T> poll) {
        this.ticksPerTurn = ticksPerTurn;
        this.needsEveryTick = needsEveryTick;
        this.poll = poll;
    }

    /** @param hasChanged true if elements were added or removed, or if some may need every tick from now on */
    void tick(List<T> all, boolean hasChanged, long tick) {
        if (hasChanged || isOutdated) {
            isOutdated = false;
            everyTick.clear();
            for (int i = 0; i < all.size(); i++) {
                everyTick.set(i, needsEveryTick.test(all.get(i)));
            }
        }
        for (int i = 0; i < all.size(); i++) {
            // Not (tick + i): then each deletion of an earlier element would delay the turn.
            boolean hasTurn = (tick - i) % ticksPerTurn == 0;
            if (hasTurn || everyTick.get(i)) {
                T element = all.get(i);
                poll.accept(element);
                isOutdated |= hasTurn && needsEveryTick.test(element) != everyTick.get(i);
            }
        }
    }
}
