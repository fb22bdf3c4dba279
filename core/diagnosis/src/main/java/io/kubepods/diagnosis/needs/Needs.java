package io.kubepods.diagnosis.needs;

import io.kubepods.model.kubelet.Quantities;
import io.kubepods.model.kubelet.Resource;
import io.kubepods.diagnosis.needs.Basis.Kind;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** What one container needed in an agent's last hour, with margins. */
public record Needs(Need cpuRequest, Need cpuLimit, Need memoryRequest, Need memoryLimit, Duration observed) {
    /** How far an agent looks back. */
    public static final Duration WINDOW = Duration.ofHours(1);

    public static final Needs UNKNOWN =
            new Needs(Need.UNKNOWN, Need.UNKNOWN, Need.UNKNOWN, Need.UNKNOWN, Duration.ZERO);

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

        /** Keeps the current value if the need is within the tolerance, because a small difference is not worth a rollout. */
        public Need settled(long inSpec, double tolerance) {
            if (basis.kind().isLowerBound()) {
                return withAmount(Math.max(amount, inSpec));
            }
            return inSpec > 0 && amount >= 0.9 * inSpec && amount <= inSpec + tolerance ? withAmount(inSpec) : this;
        }

        /** Adds the need of an earlier instance. If the start of either was seen, the start counts as known. Other doubts stay. */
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

    /** Keeps only a limit that is too low. A container that has not run for long shows no more than that. */
    public Needs onlyRaisedLimit(Resource resource, long limitInSpec) {
        Needs none = new Needs(Need.UNKNOWN, Need.UNKNOWN, Need.UNKNOWN, Need.UNKNOWN, observed);
        Need limit = limit(resource);
        return limit.amount > limitInSpec || limit.basis.kind() == Kind.NODE_SIZE
                ? none.withLimit(resource, limit)
                : none;
    }

    public Needs withRequest(Resource resource, Need request) {
        return resource == Resource.CPU
                ? new Needs(request, cpuLimit, memoryRequest, memoryLimit, observed)
                : new Needs(cpuRequest, cpuLimit, request, memoryLimit, observed);
    }

    public Needs withLimit(Resource resource, Need limit) {
        return resource == Resource.CPU
                ? new Needs(cpuRequest, limit, memoryRequest, memoryLimit, observed)
                : new Needs(cpuRequest, cpuLimit, memoryRequest, limit, observed);
    }

    /** Says that a raise after a kill only delays the next one. */
    public Needs withGrowth(double bytesPerSecond) {
        if (memoryLimit.basis.kind() != Kind.OOM_KILL) {
            return this;
        }
        Need more =
                new Need(memoryLimit.amount, new Basis(Kind.OOM_KILL, (long) (60 * bytesPerSecond)), memoryLimit.doubt);
        return new Needs(cpuRequest, cpuLimit, more.withAmount(memoryRequest.amount), more, observed);
    }

    public Needs withMemoryDoubted(Kind reason) {
        return new Needs(cpuRequest, cpuLimit, memoryRequest.doubted(reason), memoryLimit.doubted(reason), observed);
    }

    public Needs withoutCpu(Kind reason) {
        Need none = cpuRequest.doubt == Kind.SHORT_RUN ? cpuRequest : Need.UNKNOWN.doubted(reason);
        return new Needs(none, none, memoryRequest, memoryLimit, observed);
    }
}
