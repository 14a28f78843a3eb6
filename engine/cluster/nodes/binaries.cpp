#include "cluster/nodes/binaries.h"

#include "alertmanager/traits.h"
#include "base/text.h"
#include "cluster/nodes/kinds.h"
#include "prometheus/traits.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <string_view>
#include <utility>

namespace halab::lab {

namespace binaries_detail {

/// Flags that the real programs do not have. They always behave as with data.snapshots-only.
constexpr std::array<std::string_view, 4> ownFlags{
    "like", "data.snapshots-only", "cluster.forget-left-nodes", "cluster.thorough-gossip"};

/// Parses "3.5.3" as {3, 5}.
std::pair<int, int> asNumbers(std::string_view release)
{
    std::pair<int, int> out;
    const auto* end = release.data() + release.size();
    const auto dot = std::from_chars(release.data(), end, out.first).ptr;
    if (dot != end)
        std::from_chars(dot + 1, end, out.second);
    return out;
}

/// Returns the newest emulated release that is not newer than `release`, or an empty string.
std::string likeOf(const std::string& release, const std::vector<std::string>& known)
{
    std::string out;
    for (const auto& one : known)
        if (asNumbers(one) <= asNumbers(release) && (out.empty() || asNumbers(one) > asNumbers(out)))
            out = one;
    return out;
}

/// Returns the value of the node's --like flag, or an empty string if any release will do.
std::string wantedRelease(const NodeSpec& node)
{
    constexpr std::string_view flag = "--like=";
    std::string out;
    for (const auto& argument : node.arguments)
        if (argument.starts_with(flag))
            out = argument.substr(flag.size());
    return out;
}

bool isOwnFlag(const std::string& argument)
{
    return std::ranges::any_of(ownFlags, [&](std::string_view flag) {
        const auto name = std::string("--").append(flag);
        return argument == name || argument.starts_with(name + "=") || argument == std::string("--no-").append(flag);
    });
}

std::string listOf(const std::vector<FoundProgram>& programs)
{
    std::vector<std::string> out;
    out.reserve(programs.size());
    for (const auto& [path, release] : programs)
        out.push_back(path + " (" + (release.empty() ? "it does not tell its version" : release) + ")");
    return joined(out, ", ");
}

} // namespace binaries_detail

bool isProgram(NodeKind kind) { return !kindOf(kind).binaries.empty(); }

Result<FoundProgram> programFor(const NodeSpec& node, Programs& programs)
{
    using namespace binaries_detail;
    const auto& kind = kindOf(node.kind);
    const auto found = programs.find({kind.binaries.begin(), kind.binaries.end()});
    const auto known = node.kind == NodeKind::Prometheus ? prometheus::releaseNames() : alertmanager::releaseNames();
    const auto wanted = wantedRelease(node);
    const auto isLike = [&](const std::string& release) {
        return std::ranges::find_if(
            found, [&](const FoundProgram& one) { return likeOf(one.release, known) == release; });
    };
    // A lab without --like was written for the default release, but also works with others.
    auto fits = isLike(wanted.empty() ? known.front() : wanted);
    if (fits == found.end() && wanted.empty())
        fits = std::ranges::find_if(found, [](const FoundProgram& one) { return !one.release.empty(); });
    if (fits != found.end())
        return FoundProgram{.path = fits->path, .release = likeOf(fits->release, known)};
    const auto program = std::string(kind.program) + (wanted.empty() ? "" : " " + wanted);
    return fail(ErrorKind::NotFound,
        node.name + " needs " + program + ", and there is " +
            (found.empty() ? "none on the PATH" : "only " + listOf(found)) +
            ". Install it, or name the folder that holds it: --binaries=FOLDER");
}

std::vector<std::string> programArguments(const NodeSpec& node, const std::string& release)
{
    auto out = node.arguments;
    std::erase_if(out, binaries_detail::isOwnFlag);
    const auto sets = [&](std::string_view flag) {
        return std::ranges::any_of(out, [&](const std::string& argument) { return argument.starts_with(flag); });
    };
    if (!sets("--web.listen-address="))
        out.push_back("--web.listen-address=:" + std::to_string(node.webPort));
    out = withFlags(std::move(out), {{"log.level", {"debug"}}, {"log.format", {"json"}}});
    const bool tellsSilences = node.kind == NodeKind::Alertmanager && !sets("--log.silences") &&
        kindOf(node.kind).check({"--like=" + release, "--log.silences"}).has_value();
    if (tellsSilences)
        out.emplace_back("--log.silences");
    return out;
}

} // namespace halab::lab
