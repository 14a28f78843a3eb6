#include "cluster/nodes/binaries.h"

#include "alertmanager/traits.h"
#include "base/text.h"
#include "cluster/nodes/kinds.h"
#include "cluster/nodes/release.h"
#include "prometheus/traits.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <string_view>
#include <utility>

namespace halab::lab {

namespace {

/// Flags that only HA Lab's servers have. The real Alertmanager always behaves as if --data.snapshots-only were set.
constexpr std::array<std::string_view, 4> halabOnlyFlags{
    "like", "data.snapshots-only", "cluster.forget-left-nodes", "cluster.thorough-gossip"};

/// Parses "3.5.3" as {3, 5}.
std::pair<int, int> parseMajorMinor(std::string_view release)
{
    std::pair<int, int> out;
    const auto* end = release.data() + release.size();
    const auto dot = std::from_chars(release.data(), end, out.first).ptr;
    if (dot != end)
        std::from_chars(dot + 1, end, out.second);
    return out;
}

/// Returns the newest emulated release that is not newer than `release`, or an empty string.
std::string closestEmulatedRelease(const std::string& release, const std::vector<std::string>& emulated)
{
    std::string out;
    for (const auto& candidate : emulated)
        if (parseMajorMinor(candidate) <= parseMajorMinor(release) &&
            (out.empty() || parseMajorMinor(candidate) > parseMajorMinor(out)))
            out = candidate;
    return out;
}

bool isHalabOnlyFlag(const std::string& argument)
{
    return std::ranges::any_of(halabOnlyFlags, [&](std::string_view flag) {
        const auto name = std::string("--").append(flag);
        return argument == name || argument.starts_with(name + "=") || argument == std::string("--no-").append(flag);
    });
}

std::string describeBinaries(const std::vector<InstalledProgram>& programs)
{
    return joined(programs, ", ", [](const InstalledProgram& program) {
        return program.path + " (" + (program.release.empty() ? "it does not tell its version" : program.release) + ")";
    });
}

} // namespace

bool hasRealBinary(NodeKind kind) { return !kindOf(kind).binaryNames.empty(); }

Result<InstalledProgram> findBinaryFor(const NodeSpec& node, ProgramLauncher& programs)
{
    const auto& kind = kindOf(node.kind);
    const auto found = programs.find({kind.binaryNames.begin(), kind.binaryNames.end()});
    const auto emulated = node.kind == NodeKind::Prometheus ? prometheus::releaseNames() : alertmanager::releaseNames();
    const std::string wanted(likeFlagValue(node.arguments)); // empty if any release will do
    const auto findRelease = [&](const std::string& release) {
        return std::ranges::find_if(found, [&](const InstalledProgram& candidate) {
            return closestEmulatedRelease(candidate.release, emulated) == release;
        });
    };
    // A lab without --like was written for the default release, but also works with others.
    auto match = findRelease(wanted.empty() ? emulated.front() : wanted);
    if (match == found.end() && wanted.empty())
        match =
            std::ranges::find_if(found, [](const InstalledProgram& candidate) { return !candidate.release.empty(); });
    if (match != found.end())
        return InstalledProgram{.path = match->path, .release = closestEmulatedRelease(match->release, emulated)};
    const auto program = std::string(kind.displayName) + (wanted.empty() ? "" : " " + wanted);
    return fail(ErrorKind::NotFound,
        node.name + " needs " + program + ", and there is " +
            (found.empty() ? "none on the PATH" : "only " + describeBinaries(found)) +
            ". Install it, or name the folder that holds it: --binaries=FOLDER");
}

std::vector<std::string> programArguments(const NodeSpec& node, const std::string& release)
{
    auto out = node.arguments;
    std::erase_if(out, isHalabOnlyFlag);
    const auto hasFlag = [&](std::string_view flag) {
        return std::ranges::any_of(out, [&](const std::string& argument) { return argument.starts_with(flag); });
    };
    if (!hasFlag("--web.listen-address="))
        out.push_back("--web.listen-address=:" + std::to_string(node.webPort));
    out = withFlags(std::move(out), {{"log.level", {"debug"}}, {"log.format", {"json"}}});
    const bool canLogSilences = node.kind == NodeKind::Alertmanager && !hasFlag("--log.silences") &&
        kindOf(node.kind).validateArguments({"--like=" + release, "--log.silences"}).has_value();
    if (canLogSilences)
        out.emplace_back("--log.silences");
    return out;
}

} // namespace halab::lab
