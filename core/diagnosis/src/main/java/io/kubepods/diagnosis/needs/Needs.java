package io.kubepods.diagnosis.needs;

import io.kubepods.diagnosis.needs.Basis.Kind;
import io.kubepods.model.kubelet.Quantities;
import io.kubepods.model.kubelet.Resource;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The requests and limits that one container needed in the observed time (at most an hour), with margins. */
public record Needs(Need cpuRequest, Need cpuLimit, Need memoryRequest, Need memoryLimit, Duration observed) {
    /** How far an agent looks back. */
    public static final Duration WINDOW = Duration.ofHours(1);

    public static final Needs UNKNOWN =
            new Needs(Need.UNKNOWN, Need.UNKNOWN, Need.UNKNOWN, Need.UNKNOWN, Duration.ZERO);

    /**
     * One needed request or limit, and the reason for it.
     *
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

        /** Returns a copy with this doubt, or this need if the reason is null. */
        public Need doubted(@Nullable Kind reason) {
            return reason == null ? this : new Need(amount, basis, reason);
        }

        /** Returns the higher amount with its basis. The doubt of this need stays. */
        public Need atLeast(Need other) {
            return other.amount > amount ? new Need(other.amount, other.basis, doubt) : this;
        }

        public Need atLeast(long minAmount, Kind kind) {
            return minAmount > amount ? new Need(minAmount, new Basis(kind), doubt) : this;
        }

        /** Keeps the spec's value, to save a rollout, if the need is at most 10 % below or the tolerance above. */
        public Need settled(long inSpec, double tolerance) {
            if (basis.kind().isLowerBound()) { // the real need may be higher, so the value must not fall
                return withAmount(Math.max(amount, inSpec));
            }
            return inSpec > 0 && amount >= 0.9 * inSpec && amount <= inSpec + tolerance ? withAmount(inSpec) : this;
        }

        /** Returns the higher need. The earlier instance's doubt is taken over, unless it is only an unseen start. */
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

    /** Returns the higher of each need, with another instance of the container that ran here in the last hour. */
    public Needs and(Needs earlier) {
        Duration total = observed.plus(earlier.observed);
        return new Needs(
                cpuRequest.and(earlier.cpuRequest),
                cpuLimit.and(earlier.cpuLimit),
                memoryRequest.and(earlier.memoryRequest),
                memoryLimit.and(earlier.memoryLimit),
                total.compareTo(WINDOW) < 0 ? total : WINDOW);
    }

    /** Adds the memory of an instance that terminated early. Such a run shows a minimum, but not what is enough. */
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

    /** Keeps only this limit, and only if the spec's is too low. A container that has run briefly shows no more. */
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

    /** Adds the memory's growth to the basis of a raise after an OOM kill. Such a raise only delays the next kill. */
    public Needs withGrowth(double bytesPerSecond) {
        if (memoryLimit.basis.kind() != Kind.OOM_KILL) {
            return this;
        }
        Need growing =
                new Need(memoryLimit.amount, new Basis(Kind.OOM_KILL, (long) (60 * bytesPerSecond)), memoryLimit.doubt);
        return new Needs(cpuRequest, cpuLimit, growing.withAmount(memoryRequest.amount), growing, observed);
    }

    public Needs withMemoryDoubted(Kind reason) {
        return new Needs(cpuRequest, cpuLimit, memoryRequest.doubted(reason), memoryLimit.doubted(reason), observed);
    }

    /** Returns these needs with both CPU values withheld for this reason. The reason {@code SHORT_RUN} is kept. */
    public Needs withoutCpu(Kind reason) {
        Need none = cpuRequest.doubt == Kind.SHORT_RUN ? cpuRequest : Need.UNKNOWN.doubted(reason);
        return new Needs(none, none, memoryRequest, memoryLimit, observed);
    }
}
