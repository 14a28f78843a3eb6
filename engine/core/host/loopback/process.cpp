// The figures of this process from /proc and the kernel's limits.

#include "host/loopback/host.h"

#include <sys/resource.h>

#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <dirent.h>
#include <fstream>
#include <limits>
#include <memory>
#include <sstream>
#include <string>
#include <thread>
#include <unistd.h>

namespace halab::loopback {

namespace {

double processLimit(int resource)
{
    rlimit limit{};
    if (::getrlimit(static_cast<__rlimit_resource>(resource), &limit) != 0)
        return 0;
    constexpr auto none = std::numeric_limits<std::uint64_t>::max();
    return static_cast<double>(limit.rlim_cur == RLIM_INFINITY ? none : limit.rlim_cur);
}

double countOpenDescriptors()
{
    const std::unique_ptr<DIR, int (*)(DIR*)> folder(::opendir("/proc/self/fd"), ::closedir);
    if (!folder)
        return 0;
    int count = 0;
    while (const auto* entry = ::readdir(folder.get()))
        count += entry->d_name[0] != '.' ? 1 : 0;
    return count - 1; // without the one that reads the folder
}

/// /proc/self/net/netstat: a line of names, then a line of their values.
void readTraffic(ProcessFigures& figures)
{
    std::ifstream file("/proc/self/net/netstat");
    for (std::string names, values; std::getline(file, names) && std::getline(file, values);) {
        if (!names.starts_with("IpExt:"))
            continue;
        std::istringstream name(names), value(values);
        std::string word, number;
        while (name >> word && value >> number) {
            if (word == "InOctets")
                figures.receivedBytes = std::strtod(number.c_str(), nullptr);
            else if (word == "OutOctets")
                figures.sentBytes = std::strtod(number.c_str(), nullptr);
        }
    }
}

/// All but the processor time.
ProcessFigures readFigures()
{
    ProcessFigures figures;
    const std::unique_ptr<FILE, int (*)(FILE*)> file(std::fopen("/proc/self/statm", "r"), std::fclose);
    unsigned long long pages = 0, residentPages = 0;
    if (file && std::fscanf(file.get(), "%llu %llu", &pages, &residentPages) == 2) {
        const auto pageBytes = static_cast<double>(::sysconf(_SC_PAGESIZE));
        figures.virtualBytes = static_cast<double>(pages) * pageBytes;
        figures.residentBytes = static_cast<double>(residentPages) * pageBytes;
    }
    figures.virtualBytesMax = processLimit(RLIMIT_AS);
    figures.descriptorsMax = processLimit(RLIMIT_NOFILE);
    figures.openDescriptors = countOpenDescriptors();
    readTraffic(figures);
    figures.processors = static_cast<int>(std::thread::hardware_concurrency());
    return figures;
}

} // namespace

/// A page of metrics asks for each figure by itself, and a lab has many such pages a second. Reading them all takes the
/// kernel longer than the rest of the page.
ProcessFigures SocketHost::process() const
{
    using Clock = std::chrono::steady_clock;
    constexpr auto keptFor = std::chrono::seconds{1};
    thread_local Clock::time_point readAt;
    thread_local ProcessFigures figures;
    if (const auto now = Clock::now(); readAt == Clock::time_point() || now - readAt >= keptFor) {
        figures = readFigures();
        readAt = now;
    }
    rusage usage{};
    ::getrusage(RUSAGE_SELF, &usage);
    figures.cpuSeconds = 0;
    for (const auto& time : {usage.ru_utime, usage.ru_stime})
        figures.cpuSeconds += static_cast<double>(time.tv_sec) + static_cast<double>(time.tv_usec) / 1e6;
    return figures;
}

} // namespace halab::loopback
