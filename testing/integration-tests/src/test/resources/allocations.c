/*
 * Fails the calls that allocate disk space with ENOSPC, site by site. It is loaded with LD_PRELOAD, and passes itself
 * on to child processes. A site is a call and its path below ALLOCATIONS_PATH, without ids and numbers:
 * "create partitions/ID-N/N.index".
 *
 * The directory ALLOCATIONS_CONTROL has:
 *   state        a `struct state`, which the test and all processes share
 *   0/SITE       an empty file for each site that has failed. That needs no turn the first time, as it may not return.
 *   PASS/SITE    the same for the sites that have had their turn in a later pass
 *   areas/DIR/   a site in this directory of the node fails only if it can delete the file `permit` here
 *   names/ID     a link to the name of a topic, whose appends are then a site of their own
 */
#define _GNU_SOURCE
#include <ctype.h>
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdarg.h>
#include <stdatomic.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <time.h>
#include <unistd.h>

enum { ID_LENGTH = 22, BLOCK_BYTES = 4096 };
enum verdict { SUCCEED, FAIL, WRITE_HALF };

struct state {
    _Atomic int32_t enabled;
    _Atomic int32_t armed; /* The next site that has not had its turn in this pass fails, and clears this. */
    _Atomic int32_t pass;
    _Atomic int32_t partial;  /* Whether a write takes half of its bytes first. */
    _Atomic int32_t spell_ms; /* How long all sites fail after that one. */
    _Atomic int32_t failures;
    _Atomic int64_t spell_end_ms;
};

static struct state *state;
static char control[PATH_MAX / 2], root[PATH_MAX], library[PATH_MAX];
static __thread int half_written = -1;

static void *look_up(void *handle, const char *name) {
    static __typeof__(dlsym) *real;
    const char *versions[] = {"GLIBC_2.34", "GLIBC_2.17", "GLIBC_2.2.5"};
    for (int i = 0; !real && i < 3; i++) real = (__typeof__(dlsym) *)dlvsym(RTLD_NEXT, "dlsym", versions[i]);
    return real(handle, name);
}

#define REAL(name) \
    static __typeof__(name) *real; \
    if (!real) real = (__typeof__(name) *)look_up(RTLD_NEXT, #name)

__attribute__((constructor)) static void attach(void) {
    if (!getenv("ALLOCATIONS_CONTROL") || !getenv("ALLOCATIONS_PATH") || !getenv("LD_PRELOAD")) return;
    snprintf(control, sizeof control, "%s", getenv("ALLOCATIONS_CONTROL"));
    snprintf(root, sizeof root, "%s", getenv("ALLOCATIONS_PATH"));
    snprintf(library, sizeof library, "%s", getenv("LD_PRELOAD"));
    char path[PATH_MAX];
    snprintf(path, sizeof path, "%s/state", control);
    int file = syscall(SYS_openat, AT_FDCWD, path, O_RDWR | O_CLOEXEC);
    void *mapped = mmap(NULL, sizeof *state, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
    close(file);
    if (mapped != MAP_FAILED) state = mapped;
}

/* The node clears the environment of its children, which Java's spawn helper then starts with this call. */
int execvp(const char *file, char *const arguments[]) {
    REAL(execvp);
    if (state) {
        setenv("LD_PRELOAD", library, 1);
        setenv("ALLOCATIONS_CONTROL", control, 1);
        setenv("ALLOCATIONS_PATH", root, 1);
    }
    return real(file, arguments);
}

/* ---- Naming a site ---- */

static int is_id(const char *name) {
    int capitals = 0;
    for (int i = 0; i < ID_LENGTH; i++) {
        if (!isalnum(name[i]) && name[i] != '-' && name[i] != '_') return 0;
        capitals += isupper(name[i]) != 0;
    }
    return capitals > 0 && (name[ID_LENGTH] == '-' ? isdigit(name[ID_LENGTH + 1]) : !isalnum(name[ID_LENGTH]));
}

static int is_number(const char *word, size_t length) {
    size_t hex = 0;
    for (size_t i = 0; i < length; i++) {
        if (isdigit(word[i])) return 1;
        hex += isxdigit(word[i]) != 0;
    }
    return hex == length && length >= 4;
}

/* Appends one name of a path. Numbers in a row become one N. Lucene counts its files in base 36. */
static char *normalize(char *out, const char *name) {
    if (is_id(name)) {
        out = stpcpy(out, "ID");
        name += ID_LENGTH;
    } else if (name[0] == '_' && name[1] != '_') return stpcpy(stpcpy(out, "_N"), strchrnul(name, '.'));
    const char *generation = strstr(name, "segments_");
    if (generation) return stpcpy(mempcpy(out, name, generation - name), "segments_N");
    for (char *after_number = NULL; *name;) {
        size_t length = 0;
        while (isalnum(name[length])) length++;
        if (length == 0) *out++ = *name++;
        else if (is_number(name, length)) out = after_number = after_number ? after_number : stpcpy(out, "N");
        else {
            out = mempcpy(out, name, length);
            after_number = NULL;
        }
        name += length;
    }
    *out = 0;
    return out;
}

/* With `|` for `/`, so that the site can be a file's name. */
static void name_site(char *site, const char *call, char *relative) {
    char *out = site + sprintf(site, "%s ", call), *rest, link[PATH_MAX], topic[64];
    const char *suffix = strrchr(relative, '.');
    if (!strcmp(call, "write") && !strncmp(relative, "partitions/", 11) && suffix && !strcmp(suffix, ".log")) {
        snprintf(link, sizeof link, "%s/names/%.*s", control, ID_LENGTH, relative + 11);
        ssize_t length = readlink(link, topic, sizeof topic);
        if (length > 0) {
            sprintf(out, "partitions|%.*s-N|N.log", (int)length, topic);
            return;
        }
    }
    for (char *name = strtok_r(relative, "/", &rest); name; name = strtok_r(NULL, "/", &rest))
        out = stpcpy(normalize(out, name), *rest ? "|" : "");
}

/* ---- Deciding ---- */

static int64_t now_ms(void) {
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return now.tv_sec * 1000LL + now.tv_nsec / 1000000;
}

static int is_marked(int pass, const char *site) {
    char path[2 * PATH_MAX];
    snprintf(path, sizeof path, "%s/%d/%s", control, pass, site);
    return access(path, F_OK) == 0;
}

/* Returns whether this call has made the mark. */
static int mark(int pass, const char *site) {
    char path[2 * PATH_MAX];
    snprintf(path, sizeof path, "%s/%d/%s", control, pass, site);
    int file = syscall(SYS_openat, AT_FDCWD, path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0644);
    return file >= 0 && close(file) == 0;
}

/* A library is unpacked only once, so its sites cannot wait. */
static int takes_permit(const char *site) {
    char path[2 * PATH_MAX];
    const char *area = strchr(site, ' ') + 1;
    snprintf(path, sizeof path, "%s/areas/%.*s", control, (int)strcspn(area, "|"), area);
    return strstr(site, "|library") || access(path, F_OK) != 0 || unlink(strcat(path, "/permit")) == 0;
}

static enum verdict judge_site(const char *site) {
    if (now_ms() < state->spell_end_ms) return FAIL;
    if (!is_marked(0, site)) return takes_permit(site) && mark(0, site) ? FAIL : SUCCEED;
    if (!state->armed || is_marked(state->pass, site) || !takes_permit(site)) return SUCCEED;
    if (!atomic_exchange(&state->armed, 0)) return SUCCEED;
    state->spell_end_ms = now_ms() + state->spell_ms;
    mark(state->pass, site);
    return state->partial ? WRITE_HALF : FAIL;
}

static enum verdict judge(const char *call, char *path) {
    size_t length = strlen(root);
    if (strncmp(path, root, length) || path[length] != '/') return SUCCEED;
    char site[PATH_MAX];
    name_site(site, call, path + length + 1);
    enum verdict verdict = judge_site(site);
    if (verdict == SUCCEED) return verdict;
    state->failures++;
    errno = ENOSPC;
    return verdict;
}

static int is_enabled(void) { return state && state->enabled; }

static int path_of(int fd, char *path) {
    char link[64];
    if (fd == AT_FDCWD) strcpy(link, "/proc/self/cwd");
    else sprintf(link, "/proc/self/fd/%d", fd);
    ssize_t length = readlink(link, path, PATH_MAX / 2);
    if (length >= 0) path[length] = 0;
    return length >= 0;
}

/* For a call that makes the entry `name`. */
static int entry_fails(const char *call, int directory, const char *name) {
    char path[PATH_MAX] = "";
    if (!is_enabled() || strlen(name) >= PATH_MAX / 2 - 1) return 0;
    if (name[0] != '/') {
        if (!path_of(directory, path)) return 0;
        strcat(path, "/");
    }
    return judge(call, strcat(path, name)) != SUCCEED;
}

/* The same for one that only does if the entry is new, and its directory exists. */
static int new_entry_fails(const char *call, int directory, const char *name) {
    if (!is_enabled() || faccessat(directory, name, F_OK, 0) == 0) return 0;
    const char *slash = strrchr(name, '/');
    if (slash && faccessat(directory, strndupa(name, slash - name + 1), F_OK, 0) != 0) return 0;
    return entry_fails(call, directory, name);
}

/* For a call that needs `size` bytes from `offset`, or from the file's position if that is negative. */
static enum verdict judge_growth(const char *call, int fd, off64_t offset, size_t size) {
    struct stat file;
    char path[PATH_MAX];
    if (!is_enabled() || size == 0 || fstat(fd, &file) || !S_ISREG(file.st_mode)) return SUCCEED;
    if (offset < 0) offset = fcntl(fd, F_GETFL) & O_APPEND ? file.st_size : lseek(fd, 0, SEEK_CUR);
    if (offset + (off64_t)size <= file.st_size || !path_of(fd, path)) return SUCCEED;
    return judge(call, path);
}

/* Returns whether the write fails, and otherwise may shorten it. The thread's next write to that file then fails. */
static int write_fails(int fd, off64_t offset, size_t *size) {
    if (half_written == fd) {
        half_written = -1;
        errno = ENOSPC;
        return 1;
    }
    enum verdict verdict = judge_growth("write", fd, offset, *size);
    if (verdict != WRITE_HALF) return verdict == FAIL;
    *size /= 2;
    if (fcntl(fd, F_GETFL) & O_DIRECT) *size -= *size % BLOCK_BYTES;
    if (*size > 0) half_written = fd;
    return *size == 0;
}

/* ---- The calls ---- */

ssize_t write(int fd, const void *bytes, size_t size) {
    REAL(write);
    return write_fails(fd, -1, &size) ? -1 : real(fd, bytes, size);
}

ssize_t pwrite64(int fd, const void *bytes, size_t size, off64_t offset) {
    REAL(pwrite64);
    return write_fails(fd, offset, &size) ? -1 : real(fd, bytes, size, offset);
}

ssize_t pwrite(int fd, const void *bytes, size_t size, off_t offset) { return pwrite64(fd, bytes, size, offset); }

ssize_t writev(int fd, const struct iovec *parts, int count) {
    REAL(writev);
    size_t whole = 0;
    for (int i = 0; i < count; i++) whole += parts[i].iov_len;
    size_t size = whole;
    if (write_fails(fd, -1, &size)) return -1;
    if (size == whole) return real(fd, parts, count);
    while (parts->iov_len == 0) parts++;
    struct iovec first = {parts->iov_base, size < parts->iov_len ? size : parts->iov_len};
    return real(fd, &first, 1);
}

int ftruncate64(int fd, off64_t size) {
    REAL(ftruncate64);
    return judge_growth("extend", fd, 0, size) != SUCCEED ? -1 : real(fd, size);
}

int ftruncate(int fd, off_t size) { return ftruncate64(fd, size); }

int fallocate64(int fd, int mode, off64_t offset, off64_t size) {
    REAL(fallocate64);
    int frees = mode & FALLOC_FL_PUNCH_HOLE;
    return !frees && judge_growth("allocate", fd, offset, size) != SUCCEED ? -1 : real(fd, mode, offset, size);
}

int fallocate(int fd, int mode, off_t offset, off_t size) { return fallocate64(fd, mode, offset, size); }

static long checked_syscall(long number, long a, long b, long c, long d, long e, long f) {
    return number == SYS_fallocate ? fallocate64(a, b, c, d) : syscall(number, a, b, c, d, e, f);
}

/* The node preallocates with `syscall`, which it looks up in libc itself, past this library. */
void *dlsym(void *handle, const char *name) {
    return strcmp(name, "syscall") ? look_up(handle, name) : (void *)checked_syscall;
}

int openat64(int directory, const char *name, int flags, ...) {
    REAL(openat64);
    va_list more;
    va_start(more, flags);
    mode_t mode = va_arg(more, mode_t);
    va_end(more);
    return flags & O_CREAT && new_entry_fails("create", directory, name) ? -1 : real(directory, name, flags, mode);
}

int open64(const char *name, int flags, ...) {
    va_list more;
    va_start(more, flags);
    mode_t mode = va_arg(more, mode_t);
    va_end(more);
    return openat64(AT_FDCWD, name, flags, mode);
}

int open(const char *name, int flags, ...) __attribute__((alias("open64")));
int openat(int directory, const char *name, int flags, ...) __attribute__((alias("openat64")));

int mkdir(const char *name, mode_t mode) {
    REAL(mkdir);
    return new_entry_fails("mkdir", AT_FDCWD, name) ? -1 : real(name, mode);
}

int link(const char *existing, const char *name) {
    REAL(link);
    return new_entry_fails("link", AT_FDCWD, name) ? -1 : real(existing, name);
}

int rename(const char *existing, const char *name) {
    REAL(rename);
    return entry_fails("rename", AT_FDCWD, name) ? -1 : real(existing, name);
}
