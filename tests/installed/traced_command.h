#pragma once

// Runs a command under ptrace, and reports the state of a folder before each system call that can change the disk.

#include <QtGlobal>

#include <compare>
#include <csignal>
#include <fcntl.h>
#include <filesystem>
#include <fstream>
#include <functional>
#include <map>
#include <set>
#include <sstream>
#include <string>
#include <sys/ptrace.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

namespace halab::test {

struct FileState {
    unsigned mode = 0; ///< With the bits of the file's type.
    std::string content;
    std::string hardLinkOf; ///< The first path of the same file, or empty.

    auto operator<=>(const FileState&) const = default;
};

/// The files and subfolders of a folder, by relative path.
using FolderState = std::map<std::string, FileState>;

inline FolderState readFolderState(const std::string& folder)
{
    FolderState state;
    for (const auto& item : std::filesystem::recursive_directory_iterator(folder))
        state[item.path().string().substr(folder.size() + 1)];
    std::map<ino_t, std::string> firstPaths;
    for (auto& [path, file] : state) {
        struct stat status { };
        ::lstat((folder + '/' + path).c_str(), &status);
        file.mode = status.st_mode;
        if (const auto [first, isNew] = firstPaths.try_emplace(status.st_ino, path); !isNew)
            file.hardLinkOf = first->second;
        std::ostringstream content;
        if (S_ISREG(status.st_mode))
            content << std::ifstream(folder + '/' + path).rdbuf();
        file.content = content.str();
    }
    return state;
}

inline void restoreFolderState(const std::string& folder, const FolderState& state)
{
    std::filesystem::remove_all(folder);
    std::filesystem::create_directory(folder);
    for (const auto& [name, file] : state) {
        const std::string path = folder + '/' + name;
        if (S_ISDIR(file.mode))
            std::filesystem::create_directory(path);
        else if (!file.hardLinkOf.empty())
            std::filesystem::create_hard_link(folder + '/' + file.hardLinkOf, path);
        else
            std::ofstream(path) << file.content;
        ::chmod(path.c_str(), file.mode & 0777U);
    }
}

/// Starts bash with `script` in `folder`, with the built programs in its path. Returns its process ID.
inline pid_t startQuietShell(const std::string& folder, const std::string& script, bool isTraced)
{
    // LeakSanitizer does not work under ptrace.
    const std::string text =
        "export PATH=$HALAB_BIN_DIR:$PATH LSAN_OPTIONS=detect_leaks=0; exec </dev/null &>/dev/null; " + script;
    const pid_t child = ::fork();
    if (child < 0)
        qFatal("fork failed");
    if (child > 0)
        return child;
    if (::chdir(folder.c_str()) == 0 && (!isTraced || ::ptrace(PTRACE_TRACEME, 0, nullptr, nullptr) == 0))
        ::execlp("bash", "bash", "-ec", text.c_str(), nullptr);
    ::_exit(127);
}

/// Returns the wait status of `script`.
inline int runInFolderQuietly(const std::string& folder, const std::string& script)
{
    int status = -1;
    ::waitpid(startQuietShell(folder, script, false), &status, 0);
    return status;
}

/// Returns true if the stopped `process` is about to make a system call that can change the disk.
inline bool isAboutToChangeDisk(pid_t process)
{
    static const std::set<unsigned long> calls{SYS_write, SYS_writev, SYS_pwrite64, SYS_ftruncate, SYS_fsync,
        SYS_fchmod, SYS_fchmodat, SYS_fchown, SYS_mkdirat, SYS_linkat, SYS_unlinkat, SYS_renameat, SYS_renameat2,
#ifdef SYS_rename // ARM has only the calls above.
        SYS_chmod, SYS_mkdir, SYS_rmdir, SYS_link, SYS_unlink, SYS_rename
#endif
    };
    __ptrace_syscall_info call{};
    ::ptrace(PTRACE_GET_SYSCALL_INFO, process, sizeof call, &call);
    return call.op == PTRACE_SYSCALL_INFO_ENTRY &&
        (calls.contains(call.entry.nr) ||
            (call.entry.nr == SYS_openat && (call.entry.args[2] & (O_CREAT | O_TRUNC)) != 0));
}

/// Runs `command` in `folder`, and returns its wait status. Calls `onStop` before each call of the main thread that can
/// change the disk, and after each such call. If it returns false, the command gets SIGKILL.
inline int traceDiskChanges(
    const std::string& folder, const std::string& command, const std::function<bool(const FolderState&)>& onStop)
{
    const pid_t child = startQuietShell(folder, "exec " + command, true);
    int status = -1;
    bool isInCall = false;
    while (::waitpid(child, &status, 0) == child && WIFSTOPPED(status)) {
        const int signal = WSTOPSIG(status);
        if (signal == SIGTRAP) // after exec
            ::ptrace(PTRACE_SETOPTIONS, child, nullptr, long{PTRACE_O_TRACESYSGOOD | PTRACE_O_EXITKILL});
        const bool wasInCall = isInCall;
        isInCall = isAboutToChangeDisk(child);
        if ((isInCall || wasInCall) && !onStop(readFolderState(folder)))
            ::kill(child, SIGKILL);
        ::ptrace(PTRACE_SYSCALL, child, nullptr, long{(signal & 0x7F) == SIGTRAP ? 0 : signal});
    }
    return status;
}

} // namespace halab::test
