#include "deploy/sources/programs.h"

#include "base/i18n.h"
#include "deploy/paths.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <string>
#include <utility>

namespace halab::deploy {

namespace {

/// Flags that take no value, across all releases. Flags that start with "--no-" take none either.
constexpr std::array<std::string_view, 19> booleanFlags{"agent", "auto-gomaxprocs", "auto-gomemlimit",
    "cluster.allow-insecure-public-advertise-address-discovery", "help", "help-long", "help-man", "h",
    "storage.agent.no-lockfile", "storage.tsdb.allow-overlapping-blocks", "storage.tsdb.no-lockfile",
    "storage.tsdb.use-lockfile", "storage.tsdb.wal-compression", "version", "web.enable-admin-api",
    "web.enable-lifecycle", "web.enable-otlp-receiver", "web.enable-remote-write-receiver", "web.systemd-socket"};

bool isBooleanFlag(std::string_view name)
{
    return name.starts_with("no-") || std::ranges::contains(booleanFlags, name);
}

/// Returns the server kind that an image or program name indicates.
ServerKind kindOfName(std::string_view name)
{
    // "mirrored-prometheus-prometheus" is Rancher's, "prometheus-alertmanager" Debian's and Ubuntu's.
    if (name == "alertmanager" || name.ends_with("-alertmanager"))
        return ServerKind::Alertmanager;
    if (name == "prometheus" || name.ends_with("prometheus-prometheus"))
        return ServerKind::Prometheus;
    return ServerKind::Other;
}

/// Returns true if `program` is a utility, such as promtool, that a server's image may run instead of the server.
bool isTool(std::string_view program)
{
    constexpr std::array<std::string_view, 7> tools{"amtool", "cat", "chmod", "chown", "cp", "promtool", "sleep"};
    return std::ranges::contains(tools, fileNameOf(program));
}

std::string_view flagName(std::string_view argument)
{
    if (!argument.starts_with('-'))
        return {};
    argument.remove_prefix(argument.starts_with("--") ? 2 : 1);
    return argument.substr(0, argument.find('='));
}

/// Returns true if `text` is known and has no template such as "{{ peers }}", which could expand to anything.
bool isResolved(const SourceValue& text) { return text.known && !text.value.contains("{{"); }

/// Returns true if at least the flag name can be read: the argument is resolved or has the form "name=value".
bool hasKnownFlagName(const SourceValue& argument) { return isResolved(argument) || argument.value.contains('='); }

} // namespace

std::string_view imageName(std::string_view image)
{
    image = fileNameOf(image.substr(0, image.find('@')));
    return image.substr(0, image.find(':'));
}

ServerKind detectServerKind(std::string_view image, const std::vector<SourceValue>& arguments)
{
    if (!arguments.empty() && isTool(arguments.front().value))
        return ServerKind::Other;
    if (const auto byImage = kindOfName(imageName(image)); byImage != ServerKind::Other)
        return byImage;
    bool isValue = false; // in "--tsdb.path /prometheus", the path is not a program
    for (const SourceValue& argument : arguments) {
        const auto name = flagName(argument.value);
        const bool isProgram = name.empty() && !std::exchange(isValue, false);
        isValue = !name.empty() && !isBooleanFlag(name) && !argument.value.contains('=');
        if (isProgram)
            if (const auto byProgram = kindOfName(fileNameOf(argument.value)); byProgram != ServerKind::Other)
                return byProgram;
        if (name.starts_with("storage.tsdb."))
            return ServerKind::Prometheus;
        if (name == "cluster.peer" || name == "cluster.listen-address" || name == "cluster.advertise-address")
            return ServerKind::Alertmanager;
    }
    return ServerKind::Other;
}

std::optional<Version> versionOfImage(std::string_view image)
{
    image = fileNameOf(image.substr(0, image.find('@')));
    const auto colon = image.find(':');
    if (colon == std::string_view::npos)
        return std::nullopt;
    auto tag = image.substr(colon + 1);
    if (tag.starts_with('v'))
        tag.remove_prefix(1);
    std::array<int, 3> numbers{};
    std::size_t count = 0;
    while (count < numbers.size()) {
        const auto [end, error] = std::from_chars(tag.data(), tag.data() + tag.size(), numbers.at(count));
        if (error != std::errc{} || numbers.at(count) < 0)
            return std::nullopt;
        ++count;
        tag.remove_prefix(static_cast<std::size_t>(end - tag.data()));
        if (!tag.starts_with('.'))
            break;
        tag.remove_prefix(1);
    }
    if (count < 2 || !(tag.empty() || tag.starts_with('-') || tag.starts_with('_') || tag.starts_with('+')))
        return std::nullopt;
    return Version{.major = numbers[0], .minor = numbers[1], .patch = numbers[2]};
}

std::vector<ServerFlag> readFlags(const std::vector<SourceValue>& arguments)
{
    std::vector<ServerFlag> out;
    for (std::size_t i = 0; i < arguments.size(); ++i) {
        const SourceValue& argument = arguments[i];
        const std::string name(flagName(argument.value));
        if (name.empty() || !hasKnownFlagName(argument))
            continue;
        const auto equals = argument.value.find('=');
        ServerFlag flag{
            .name = name, .value = {.value = {}, .location = argument.location, .known = isResolved(argument)}};
        flag.hasOneDash = !argument.value.starts_with("--") && name.size() > 1;
        if (equals != std::string::npos)
            flag.value.value = argument.value.substr(equals + 1);
        else if (!isBooleanFlag(name) && i + 1 < arguments.size() && !arguments[i + 1].value.starts_with('-')) {
            flag.value = arguments[++i];
            flag.value.known = isResolved(flag.value);
        }
        out.push_back(std::move(flag));
    }
    return out;
}

bool startsServerDirectly(const std::vector<SourceValue>& command)
{
    constexpr std::array<std::string_view, 3> programs{"prometheus", "alertmanager", "prometheus-alertmanager"};
    const auto firstFlag =
        std::ranges::find_if(command, [](const SourceValue& word) { return word.value.starts_with('-'); });
    return firstFlag == command.begin() || std::any_of(command.begin(), firstFlag, [&](const SourceValue& word) {
        return std::ranges::contains(programs, fileNameOf(word.value));
    });
}

bool beginsWithServer(const std::vector<SourceValue>& command)
{
    return command.empty() || startsServerDirectly({command.front()});
}

bool isOfficialImage(std::string_view image)
{
    for (const std::string_view registry : {"docker.io/", "index.docker.io/", "quay.io/", "ghcr.io/"})
        if (image.starts_with(registry))
            image.remove_prefix(registry.size());
    return image.starts_with("prom/") || image.starts_with("prometheus/");
}

bool hasDirectEntrypoint(std::string_view image)
{
    if (isOfficialImage(image))
        return true;
    constexpr std::array<std::string_view, 6> vendorPrefixes{"bitnami/", "bitnamilegacy/", "ubuntu/",
        "rancher/mirrored-prometheus-", "rancher/prom-", "rancher/mirrored-prom-"};
    const auto hasPrefix = [&](std::string_view prefix) {
        return image.starts_with(prefix) || image.contains("/" + std::string(prefix));
    };
    // Mirrors count too: "registry.example.com/mirror/prom/alertmanager:v0.28.1".
    return std::ranges::any_of(vendorPrefixes, hasPrefix) ||
        (versionOfImage(image).has_value() && (hasPrefix("prom/") || hasPrefix("prometheus/")));
}

void addStartupGaps(DeployedServer& server, bool hasEntrypoint)
{
    if (server.receivesFlagsDirectly && (hasEntrypoint || hasDirectEntrypoint(server.image)))
        return;
    server.gaps.push_back({.reason = Gap::Reason::Skipped,
        .aspect = ServerAspect::Flags,
        .location = server.location,
        .text = server.receivesFlagsDirectly
            ? formatText(I18n::tr("The image %1 may add flags of its own."), {server.image})
            : I18n::tr("A script starts the program, and may change its flags.")});
}

void validateRelease(DeployedServer& server)
{
    const bool isCustomImage = !hasDirectEntrypoint(server.image) && versionOfImage(server.image) == server.version;
    if (const auto& version = server.version; version &&
        (server.kind == ServerKind::Prometheus ? version->major < (isCustomImage ? 2 : 1)
                                               : isCustomImage && version->major > 0))
        server.version.reset();
    if (server.version && !isCustomImage)
        return;
    server.gaps.push_back({.reason = server.version ? Gap::Reason::Assumed : Gap::Reason::Unknown,
        .aspect = ServerAspect::Release,
        .location = server.location,
        .text = server.version
            ? formatText(I18n::tr("HA Lab assumes that the tag of %1 is the program's release."), {server.image})
            : I18n::tr("The files do not name the release.")});
}

bool areAllFlagsKnown(const std::vector<SourceValue>& arguments)
{
    return std::ranges::all_of(arguments, [](const SourceValue& argument) {
        return isResolved(argument) || (argument.value.starts_with('-') && hasKnownFlagName(argument));
    });
}

ServerKind kindOfConfiguration(const yaml::Node* root)
{
    if (memberOf(root, "tests") != nullptr) // unit tests have `rule_files`, too
        return ServerKind::Other;
    if (memberOf(root, "clients") != nullptr || memberOf(root, "positions") != nullptr) // Promtail has `scrape_configs`
        return ServerKind::Other;
    if (memberOf(root, "route") != nullptr && memberOf(root, "receivers") != nullptr)
        return ServerKind::Alertmanager;
    const bool isPrometheus = memberOf(root, "scrape_configs") != nullptr || memberOf(root, "rule_files") != nullptr ||
        memberOf(memberOf(root, "alerting"), "alertmanagers") != nullptr;
    return isPrometheus && memberOf(root, "apiVersion") == nullptr ? ServerKind::Prometheus : ServerKind::Other;
}

} // namespace halab::deploy
