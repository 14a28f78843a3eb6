#include "explain/logs/file_names.h"

#include "base/ascii.h"
#include "base/text.h"

#include <algorithm>
#include <array>
#include <set>

namespace halab::explain {

namespace {

constexpr std::array<std::string_view, 7> compressionExtensions{"gz", "zst", "zstd", "xz", "bz2", "lz4", "zip"};
constexpr std::array<std::string_view, 10> formatExtensions{
    "log", "json", "jsonl", "ndjson", "csv", "txt", "nflog", "silences", "stderr", "stdout"};

/// Returns true for a logrotate suffix such as "2" or "20261220".
bool isRotationSuffix(std::string_view text) { return text.find_first_not_of("0123456789-") == std::string_view::npos; }

/// Strips the format, compression and rotation suffixes from a log file name. "am-1.log.2.gz" and "am-1.log-20261220"
/// both give "am-1".
std::string_view stripKnownExtensions(std::string_view name)
{
    while (true) {
        const auto dot = name.rfind('.');
        if (dot == std::string_view::npos || dot == 0)
            return name;
        const auto extension = name.substr(dot + 1);
        const bool isDated = extension.starts_with("log-") && isRotationSuffix(extension.substr(4));
        if (!isRotationSuffix(extension) && !isDated && !std::ranges::contains(formatExtensions, extension) &&
            !std::ranges::contains(compressionExtensions, extension))
            return name;
        name = name.substr(0, dot);
    }
}

/// Removes log rotation and compression suffixes from a file name: "am-1.log.2.gz" becomes "am-1.log".
std::string_view stripRotationSuffixes(std::string_view name)
{
    for (auto dot = name.rfind('.'); dot != std::string_view::npos && dot > 0; dot = name.rfind('.')) {
        const auto extension = name.substr(dot + 1);
        if (!std::ranges::contains(compressionExtensions, extension) && !isRotationSuffix(extension))
            break;
        name = name.substr(0, dot);
    }
    const auto dash = name.rfind('-');
    return dash != std::string_view::npos && name.substr(0, dash).ends_with(".log") &&
            isRotationSuffix(name.substr(dash + 1))
        ? name.substr(0, dash)
        : name;
}

/// Returns "am-0" for the pod log folder "monitoring_am-0_0f3c9a4e-…". Other names are returned unchanged.
std::string_view podNameFromFolder(std::string_view name)
{
    static constexpr std::size_t idLength = 36;
    const auto first = name.find('_'), last = name.rfind('_');
    const bool isPod = last != std::string_view::npos && first < last && name.size() - last - 1 == idLength;
    return isPod ? name.substr(first + 1, last - first - 1) : name;
}

} // namespace

bool isNamedLikeALog(std::string_view path)
{
    const auto name = stripRotationSuffixes(fileNameOf(path));
    static constexpr std::array<std::string_view, 7> extensions{
        ".log", ".jsonl", ".ndjson", ".nflog", ".silences", ".stderr", ".stdout"};
    // "Explore-logs-2026-12-20 10_00_00.txt"
    const bool isDownload =
        name.contains("-logs-") && (name.ends_with(".txt") || name.ends_with(".json") || name.ends_with(".csv"));
    return name == "nflog" || name == "silences" || isDownload ||
        std::ranges::any_of(extensions, [&](std::string_view extension) { return name.ends_with(extension); });
}

bool isGenericName(std::string_view name)
{
    static const std::set<std::string, std::less<>> names{"", ".", "..", "nflog", "silences", "data", "log", "logs",
        "storage", "stdout", "stderr", "output", "current", "messages", "syslog", "alertmanager",
        "prometheus-alertmanager", "alertmanager.service", "prometheus-alertmanager.service", "docker.service",
        "localhost", "-", "<stdin>", "var", "lib", "tmp"};
    return isRotationSuffix(name) || names.contains(lowerAscii(std::string(name)));
}

std::string memberNameFromPath(const std::string& path)
{
    std::string_view rest = path;
    while (!rest.empty()) {
        const auto slash = rest.rfind('/');
        auto name = rest.substr(slash == std::string_view::npos ? 0 : slash + 1);
        if (rest.size() == path.size())
            name = stripKnownExtensions(name);
        if (!isGenericName(name))
            return std::string(podNameFromFolder(name));
        rest = slash == std::string_view::npos ? std::string_view() : rest.substr(0, slash);
    }
    return "alertmanager";
}

} // namespace halab::explain
