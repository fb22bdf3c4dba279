"""The shapes of load. Each returns requests as pairs: the second at which one is due, and its CPU time in milliseconds."""
import random

SECONDS = 20


def times(gap):
    time = gap() / 2
    while time < SECONDS:
        yield time
        time += gap()


def at_random(rng, rate, millis, together=1):
    return [(time, millis) for time in times(lambda: rng.expovariate(rate)) for _ in range(together)]


def about_every(rng, seconds, millis, together=1):
    return [(time, millis) for time in times(lambda: seconds * rng.uniform(0.8, 1.2)) for _ in range(together)]


SHAPES = {
    'small': lambda rng: at_random(rng, rng.uniform(30, 70), rng.uniform(1.5, 4)),
    'large': lambda rng: at_random(rng, rng.uniform(3, 6), rng.uniform(15, 40)),
    'fan-out': lambda rng: at_random(rng, 15, 2) + about_every(rng, rng.uniform(1, 3), 4, rng.randint(15, 35)),
    'reports': lambda rng: at_random(rng, 30, 2) + about_every(rng, rng.uniform(4, 7), rng.uniform(100, 300)),
    'rare-bursts': lambda rng: about_every(rng, rng.uniform(9, 15), 10, rng.randint(20, 50)),
    'sparse': lambda rng: about_every(rng, rng.uniform(1.5, 4), rng.uniform(20, 80)),
    'steady': lambda rng: about_every(rng, rng.uniform(0.012, 0.03), rng.uniform(3, 6)),
}


def share_of_core(rng, percent):
    millis = rng.uniform(15, 25)
    return at_random(rng, 10 * percent / millis, millis)


def batch(rng):
    """Returns enough work for one core, all due at once."""
    millis = rng.uniform(5, 25)
    return [(0, millis)] * round(1000 * SECONDS / millis)


def open_requests(shape):
    """Returns how many requests a batch client keeps open, such as 2 for batch-2; None for other shapes."""
    return int(shape.removeprefix('batch-')) if shape.startswith('batch-') else None


def requests(shape, seed, cpus):
    """With more than two CPUs, each request has more work, so that limits above one core matter. load-130 asks for 130 % of one core."""
    if open_requests(shape):
        return batch(random.Random(seed))
    if shape.startswith('load-'):
        return share_of_core(random.Random(seed), int(shape.removeprefix('load-')))
    return sorted((time, millis * max(1, cpus / 2)) for time, millis in SHAPES[shape](random.Random(seed)))
