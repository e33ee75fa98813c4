/*
 * Moves the clocks of several processes forward at the same moment: loaded with LD_PRELOAD, and controlled by the file
 * LIBRARY.steps, which SharedClock writes. The monotonic clock moves with the wall clock, so that timers become due,
 * unless CLOCK_WALL_ONLY is set and not empty. Files keep the time at which they were written.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <pthread.h>
#include <semaphore.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

#define NS_PER_SECOND 1000000000LL
/* A waiting thread notices a step after this time at the latest. */
#define SLICE_NS 200000000LL
/* No monotonic deadline is as late as this wall-clock time of 2001. */
#define WALL_SECONDS 1000000000LL
#define NEXT(function) ((__typeof__(&function))dlsym(RTLD_NEXT, #function))

/* From the real time since_ms on, the clocks are ahead_seconds ahead. */
struct steps {
    int64_t count;
    struct {
        int64_t since_ms, ahead_seconds;
    } step[];
};

static const struct steps *steps;
static const char *library;
static int wall_only;
static __typeof__(&clock_gettime) real_clock;
static __typeof__(&pthread_cond_clockwait) real_wait;

/* Other libraries may ask for the time before this runs as a constructor, but not in several threads. */
__attribute__((constructor)) static void load(void) {
    if (steps) return;
    Dl_info self;
    char path[PATH_MAX];
    struct stat file;
    dladdr(&steps, &self);
    library = self.dli_fname;
    snprintf(path, sizeof path, "%s.steps", library);
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    void *mapped = fd < 0 || fstat(fd, &file) ? MAP_FAILED : mmap(NULL, file.st_size, PROT_READ, MAP_SHARED, fd, 0);
    if (mapped == MAP_FAILED) {
        perror(path);
        abort();
    }
    close(fd);
    const char *only = getenv("CLOCK_WALL_ONLY");
    wall_only = only && *only;
    real_clock = NEXT(clock_gettime);
    real_wait = NEXT(pthread_cond_clockwait);
    steps = mapped;
}

static int64_t ahead_seconds_at(int64_t real_ms) {
    load();
    int64_t count = __atomic_load_n(&steps->count, __ATOMIC_ACQUIRE);
    while (count > 0 && steps->step[count - 1].since_ms > real_ms) count--;
    return count == 0 ? 0 : steps->step[count - 1].ahead_seconds;
}

static int64_t ahead_seconds(clockid_t clock) {
    int64_t seconds = ahead_seconds_at(INT64_MAX);
    if (clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE) return seconds;
    return !wall_only && (clock == CLOCK_MONOTONIC || clock == CLOCK_MONOTONIC_COARSE) ? seconds : 0;
}

static struct timespec real_deadline(clockid_t clock, const struct timespec *deadline) {
    int64_t seconds = deadline->tv_sec - ahead_seconds(clock);
    return (struct timespec){seconds < 0 ? 0 : seconds, deadline->tv_nsec};
}

int clock_gettime(clockid_t clock, struct timespec *now) {
    int64_t seconds = ahead_seconds(clock);
    int result = real_clock(clock, now);
    if (result == 0) now->tv_sec += seconds;
    return result;
}

int gettimeofday(struct timeval *restrict now, void *restrict zone) {
    struct timespec exact;
    (void)zone;
    clock_gettime(CLOCK_REALTIME, &exact);
    *now = (struct timeval){exact.tv_sec, exact.tv_nsec / 1000};
    return 0;
}

time_t time(time_t *result) {
    struct timespec now;
    clock_gettime(CLOCK_REALTIME, &now);
    if (result) *result = now.tv_sec;
    return now.tv_sec;
}

/* A long wait ends after a slice, as a spurious wakeup, and the caller waits again for what is left. */
int pthread_cond_clockwait(pthread_cond_t *condition, pthread_mutex_t *mutex, clockid_t clock, const struct timespec *deadline) {
    struct timespec end = real_deadline(clock, deadline), now;
    real_clock(clock, &now);
    int64_t slice_end_ns = now.tv_sec * NS_PER_SECOND + now.tv_nsec + SLICE_NS;
    if (end.tv_sec <= now.tv_sec + 1 && end.tv_sec * NS_PER_SECOND + end.tv_nsec <= slice_end_ns)
        return real_wait(condition, mutex, clock, &end);
    end = (struct timespec){slice_end_ns / NS_PER_SECOND, slice_end_ns % NS_PER_SECOND};
    int result = real_wait(condition, mutex, clock, &end);
    return result == ETIMEDOUT ? 0 : result;
}

int pthread_cond_timedwait(pthread_cond_t *condition, pthread_mutex_t *mutex, const struct timespec *deadline) {
    return pthread_cond_clockwait(condition, mutex, deadline->tv_sec > WALL_SECONDS ? CLOCK_REALTIME : CLOCK_MONOTONIC, deadline);
}

int sem_clockwait(sem_t *semaphore, clockid_t clock, const struct timespec *deadline) {
    struct timespec end = real_deadline(clock, deadline);
    return NEXT(sem_clockwait)(semaphore, clock, &end);
}

int sem_timedwait(sem_t *semaphore, const struct timespec *deadline) {
    return sem_clockwait(semaphore, CLOCK_REALTIME, deadline);
}

/* The JDK reads the times of files with this call. A time in the real future was set by a program, and stays. */
int statx(int directory, const char *restrict path, int flags, unsigned mask, struct statx *restrict file) {
    struct timespec now;
    load();
    int result = NEXT(statx)(directory, path, flags, mask, file);
    if (result != 0) return result;
    real_clock(CLOCK_REALTIME, &now);
    struct statx_timestamp *modified = &file->stx_mtime;
    if (modified->tv_sec <= now.tv_sec)
        modified->tv_sec += ahead_seconds_at(modified->tv_sec * 1000 + modified->tv_nsec / 1000000);
    return 0;
}

/* A node starts its children without its environment. The JDK makes this call in a process of its own. */
int execvp(const char *program, char *const arguments[]) {
    load();
    setenv("LD_PRELOAD", library, 1);
    return NEXT(execvp)(program, arguments);
}
