package io.kubepods.measure.needs;

import io.kubepods.measure.needs.Basis.Kind;
import io.kubepods.model.kubelet.Quantities;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** What one container needed in an agent's last hour, with margins. */
public record Needs(Need cpuRequest, Need cpuLimit, Need memoryRequest, Need memoryLimit, Duration observed) {
    /** How far an agent looks back. */
    public static final Duration WINDOW = Duration.ofHours(1);

    public static final Needs UNKNOWN =
            new Needs(Need.UNKNOWN, Need.UNKNOWN, Need.UNKNOWN, Need.UNKNOWN, Duration.ZERO);

    private static final long MIN_RAISE_AFTER_OOM = 100L << 20;
    private static final long MIN_RAISE_AFTER_SECOND_OOM = 256L << 20;

    /**
     * @param amount thousandths of a core, or bytes; {@link Quantities#ABSENT} if unknown
     * @param doubt why the amount may be too low. It can then raise a value, but is otherwise withheld.
     */
    public record Need(long amount, Basis basis, @Nullable Kind doubt) {
        public static final Need UNKNOWN = new Need(Quantities.ABSENT, new Basis(Kind.NOT_OBSERVED), Kind.NOT_OBSERVED);

        public Need(long amount, Kind kind) {
            this(amount, new Basis(kind), null);
        }

        public Need withAmount(long other) {
            return new Need(other, basis, doubt);
        }

        public Need doubted(@Nullable Kind reason) {
            return reason == null ? this : new Need(amount, basis, reason);
        }

        public Need atLeast(Need other) {
            return other.amount > amount ? new Need(other.amount, other.basis, doubt) : this;
        }

        public Need atLeast(long least, Kind kind) {
            return least > amount ? new Need(least, new Basis(kind), doubt) : this;
        }

        /** Small differences are not worth a rollout. */
        public Need settled(long now, double tolerance) {
            if (basis.kind().isLowerBound()) {
                return withAmount(Math.max(amount, now));
            }
            return now > 0 && amount >= 0.9 * now && amount <= now + tolerance ? withAmount(now) : this;
        }

        /** One start that was seen is enough. Other doubts stay. */
        private Need and(Need earlier) {
            if (amount == Quantities.ABSENT || earlier.amount == Quantities.ABSENT) {
                return amount == Quantities.ABSENT ? earlier : this;
            }
            return atLeast(earlier).doubted(earlier.doubt == Kind.START_NOT_SEEN ? null : earlier.doubt);
        }
    }

    public Need request(Resource resource) {
        return resource == Resource.CPU ? cpuRequest : memoryRequest;
    }

    public Need limit(Resource resource) {
        return resource == Resource.CPU ? cpuLimit : memoryLimit;
    }

    /** Adds another instance of the container that ran on this node in the last hour. */
    public Needs and(Needs earlier) {
        Duration both = observed.plus(earlier.observed);
        return new Needs(
                cpuRequest.and(earlier.cpuRequest),
                cpuLimit.and(earlier.cpuLimit),
                memoryRequest.and(earlier.memoryRequest),
                memoryLimit.and(earlier.memoryLimit),
                both.compareTo(WINDOW) < 0 ? both : WINDOW);
    }

    /** Adds the memory of an instance that ended early. It shows what is needed at least, but not what is enough. */
    public Needs andShortRun(Needs run) {
        if (equals(UNKNOWN)) {
            Need none = Need.UNKNOWN.doubted(Kind.SHORT_RUN);
            return new Needs(none, none, run.memoryRequest, run.memoryLimit, Duration.ZERO);
        }
        return new Needs(
                cpuRequest,
                cpuLimit,
                memoryRequest.atLeast(run.memoryRequest),
                memoryLimit.atLeast(run.memoryLimit),
                observed);
    }

    /** A container that has not run for long shows only whether its CPU limit is too low. */
    public Needs onlyThrottledLimit() {
        Need limit = cpuLimit.basis.kind() == Kind.THROTTLED ? cpuLimit : Need.UNKNOWN;
        return new Needs(Need.UNKNOWN, limit, Need.UNKNOWN, Need.UNKNOWN, observed);
    }

    /**
     * Adds an OOM kill.
     *
     * @param killedAt the container's limit at that time; {@link Quantities#ABSENT} if another limit was hit
     * @param limit its limit now
     * @param isAgain see {@link #raisedAfterKill}
     */
    public Needs afterKill(long killedAt, long limit, boolean isAgain) {
        if (killedAt == Quantities.ABSENT || limit > killedAt) {
            return withMemoryDoubted(Kind.KILLED);
        }
        Need more = new Need(Math.max(raisedAfterKill(killedAt, isAgain), memoryLimit.amount), Kind.OOM_KILL);
        return new Needs(cpuRequest, cpuLimit, more, more, observed);
    }

    /** Says that a raise after a kill only delays the next one. */
    public Needs withGrowth(double bytesPerSecond) {
        if (memoryLimit.basis.kind() != Kind.OOM_KILL) {
            return this;
        }
        Need more =
                new Need(memoryLimit.amount, new Basis(Kind.OOM_KILL, (long) (60 * bytesPerSecond)), memoryLimit.doubt);
        return new Needs(cpuRequest, cpuLimit, more, more, observed);
    }

    public Needs withMemoryDoubted(Kind reason) {
        return new Needs(cpuRequest, cpuLimit, memoryRequest.doubted(reason), memoryLimit.doubted(reason), observed);
    }

    public Needs withoutCpu(Kind reason) {
        Need none = cpuRequest.doubt == Kind.SHORT_RUN ? cpuRequest : Need.UNKNOWN.doubted(reason);
        return new Needs(none, none, memoryRequest, memoryLimit, observed);
    }

    /**
     * The first step is that of Kubernetes' Vertical Pod Autoscaler: a fifth more, but at least 100 MiB.
     *
     * @param isAgain true if it was killed at a lower limit before, so that a raise has already failed
     */
    public static long raisedAfterKill(long limit, boolean isAgain) {
        return limit
                + (isAgain ? Math.max(limit, MIN_RAISE_AFTER_SECOND_OOM) : Math.max(limit / 5, MIN_RAISE_AFTER_OOM));
    }
}
