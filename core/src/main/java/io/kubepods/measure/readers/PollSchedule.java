package io.kubepods.measure.readers;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Decides which pods or containers to read in a tick: some every time, the others in turns, spread evenly. A tick does not look at the
 * elements that it does not read.
 */
final class PollSchedule<T> {
    private final Predicate<T> needsEveryTick;
    private final Consumer<T> poll;

    private final IdentityHashMap<T, Entry<T>> entries = new IdentityHashMap<>();
    private final List<List<Entry<T>>> turns = new ArrayList<>();
    private final List<Entry<T>> everyTick = new ArrayList<>();

    /** Elements that are asked in the next tick whether they need every tick. */
    private final List<Entry<T>> woken = new ArrayList<>();

    private int turn;

    private static final class Entry<T> {
        final T element;
        final int turn;
        private boolean isInEveryTick;
        private boolean isWoken;

        Entry(T element, int turn) {
            this.element = element;
            this.turn = turn;
        }
    }

    PollSchedule(int ticksPerTurn, Predicate<T> needsEveryTick, Consumer<T> poll) {
        this.needsEveryTick = needsEveryTick;
        this.poll = poll;
        for (int i = 0; i < ticksPerTurn; i++) {
            turns.add(new ArrayList<>());
        }
    }

    /** Adds the element if it is new, and wakes it. */
    void add(T element) {
        if (!entries.containsKey(element)) {
            int shortest = 0;
            for (int i = 1; i < turns.size(); i++) {
                shortest = turns.get(i).size() < turns.get(shortest).size() ? i : shortest;
            }
            Entry<T> entry = new Entry<>(element, shortest);
            entries.put(element, entry);
            turns.get(shortest).add(entry);
        }
        wake(element);
    }

    void remove(T element) {
        Entry<T> entry = entries.remove(element);
        if (entry != null) {
            turns.get(entry.turn).remove(entry);
            everyTick.remove(entry);
            woken.remove(entry);
        }
    }

    /** Call if the element may need every tick from now on. Otherwise that is noticed in its next turn. */
    void wake(T element) {
        Entry<T> entry = entries.get(element);
        if (entry != null && !entry.isWoken) {
            entry.isWoken = true;
            woken.add(entry);
        }
    }

    void wakeAll() {
        entries.keySet().forEach(this::wake);
    }

    void tick() {
        for (int i = 0; i < woken.size(); i++) {
            woken.get(i).isWoken = false;
            update(woken.get(i));
        }
        woken.clear();
        turn = (turn + 1) % turns.size();
        for (int i = 0; i < everyTick.size(); i++) {
            if (everyTick.get(i).turn != turn) {
                poll.accept(everyTick.get(i).element);
            }
        }
        List<Entry<T>> due = turns.get(turn);
        for (int i = 0; i < due.size(); i++) {
            poll.accept(due.get(i).element);
            update(due.get(i));
        }
    }

    private void update(Entry<T> entry) {
        boolean needs = needsEveryTick.test(entry.element);
        if (needs && !entry.isInEveryTick) {
            everyTick.add(entry);
        } else if (!needs && entry.isInEveryTick) {
            everyTick.remove(entry);
        }
        entry.isInEveryTick = needs;
    }
}
