"""Answers /MICROS after it has computed for that much CPU time."""
import time


def application(environ, start_response):
    end = time.thread_time() + int(environ['PATH_INFO'][1:]) / 1e6
    while time.thread_time() < end:
        pass
    start_response('200 OK', [('Content-Length', '0')])
    return []
