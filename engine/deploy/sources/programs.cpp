#include "deploy/sources/programs.h"

#include "base/words.h"
#include "deploy/paths.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <string>
#include <utility>

namespace halab::deploy {

namespace {

/// Flags that take no value, across all releases. Flags that start with "--no-" take none either.
constexpr std::array<std::string_view, 19> switches{"agent", "auto-gomaxprocs", "auto-gomemlimit",
    "cluster.allow-insecure-public-advertise-address-discovery", "help", "help-long", "help-man", "h",
    "storage.agent.no-lockfile", "storage.tsdb.allow-overlapping-blocks", "storage.tsdb.no-lockfile",
    "storage.tsdb.use-lockfile", "storage.tsdb.wal-compression", "version", "web.enable-admin-api",
    "web.enable-lifecycle", "web.enable-otlp-receiver", "web.enable-remote-write-receiver", "web.systemd-socket"};

bool isSwitch(std::string_view name)
{
    return name.starts_with("no-") || std::ranges::find(switches, name) != switches.end();
}

/// Returns the image name without registry, path, tag and digest.
std::string_view imageName(std::string_view image)
{
    image = image.substr(0, image.find('@'));
    image = fileNameOf(image);
    return image.substr(0, image.find(':'));
}

/// Returns the server kind that an image or program name indicates.
Kind kindOfName(std::string_view name)
{
    // "mirrored-prometheus-prometheus" is Rancher's, "prometheus-alertmanager" Debian's and Ubuntu's.
    if (name == "alertmanager" || name.ends_with("-alertmanager"))
        return Kind::Alertmanager;
    if (name == "prometheus" || name.ends_with("prometheus-prometheus"))
        return Kind::Prometheus;
    return Kind::Other;
}

std::string_view flagName(std::string_view argument)
{
    if (!argument.starts_with('-'))
        return {};
    argument.remove_prefix(argument.starts_with("--") ? 2 : 1);
    return argument.substr(0, argument.find('='));
}

/// Returns true if `text` is known and has no template such as "{{ peers }}", which could expand to anything.
bool isKnown(const Text& text) { return text.known && text.value.find("{{") == std::string::npos; }

/// Returns true if at least the flag name can be read: the argument is resolved or has the form "name=value".
bool isKnownFrom(const Text& argument) { return isKnown(argument) || argument.value.find('=') != std::string::npos; }

} // namespace

Kind kindOf(std::string_view image, const std::vector<Text>& arguments)
{
    if (const auto byImage = kindOfName(imageName(image)); byImage != Kind::Other)
        return byImage;
    bool isValue = false; // in "--tsdb.path /prometheus", the path is not a program
    for (const Text& argument : arguments) {
        const auto name = flagName(argument.value);
        const bool isProgram = name.empty() && !std::exchange(isValue, false);
        isValue = !name.empty() && !isSwitch(name) && argument.value.find('=') == std::string::npos;
        if (isProgram)
            if (const auto byProgram = kindOfName(fileNameOf(argument.value)); byProgram != Kind::Other)
                return byProgram;
        if (name.starts_with("storage.tsdb."))
            return Kind::Prometheus;
        if (name == "cluster.peer" || name == "cluster.listen-address" || name == "cluster.advertise-address")
            return Kind::Alertmanager;
    }
    return Kind::Other;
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

std::vector<Flag> readFlags(const std::vector<Text>& arguments)
{
    std::vector<Flag> out;
    for (std::size_t i = 0; i < arguments.size(); ++i) {
        const Text& argument = arguments[i];
        const std::string name(flagName(argument.value));
        if (name.empty() || !isKnownFrom(argument))
            continue;
        const auto equals = argument.value.find('=');
        Flag flag{.name = name, .value = {.value = {}, .place = argument.place, .known = isKnown(argument)}};
        flag.hasOneDash = !argument.value.starts_with("--") && name.size() > 1;
        if (equals != std::string::npos)
            flag.value.value = argument.value.substr(equals + 1);
        else if (!isSwitch(name) && i + 1 < arguments.size() && !arguments[i + 1].value.starts_with('-')) {
            flag.value = arguments[++i];
            flag.value.known = isKnown(flag.value);
        }
        out.push_back(std::move(flag));
    }
    return out;
}

bool startsProgram(const std::vector<Text>& command)
{
    constexpr std::array<std::string_view, 3> programs{"prometheus", "alertmanager", "prometheus-alertmanager"};
    const auto firstFlag = std::ranges::find_if(command, [](const Text& word) { return word.value.starts_with('-'); });
    return firstFlag == command.begin() || std::any_of(command.begin(), firstFlag, [&](const Text& word) {
        return std::ranges::find(programs, fileNameOf(word.value)) != programs.end();
    });
}

bool isOfficial(std::string_view image)
{
    for (const std::string_view registry : {"docker.io/", "index.docker.io/", "quay.io/", "ghcr.io/"})
        if (image.starts_with(registry))
            image.remove_prefix(registry.size());
    return image.starts_with("prom/") || image.starts_with("prometheus/");
}

bool startsPlainly(std::string_view image)
{
    if (isOfficial(image))
        return true;
    constexpr std::array<std::string_view, 6> others{"bitnami/", "bitnamilegacy/", "ubuntu/",
        "rancher/mirrored-prometheus-", "rancher/prom-", "rancher/mirrored-prom-"};
    const auto isOf = [&](std::string_view other) {
        return image.starts_with(other) || image.find("/" + std::string(other)) != std::string_view::npos;
    };
    // Mirrors count too: "registry.example.com/mirror/prom/alertmanager:v0.28.1".
    return std::ranges::any_of(others, isOf) ||
        (versionOfImage(image).has_value() && (isOf("prom/") || isOf("prometheus/")));
}

void noteStart(Server& server, bool hasProgram)
{
    if (server.getsFlags && (hasProgram || startsPlainly(server.image)))
        return;
    server.gaps.push_back({.why = Gap::Why::PassedOver,
        .aspect = Aspect::Flags,
        .place = server.place,
        .text = server.getsFlags ? filled(Words::tr("The image %1 may add flags of its own."), {server.image})
                                 : Words::tr("A script starts the program, and may change its flags.")});
}

void noteRelease(Server& server)
{
    const bool isOwnImage = !startsPlainly(server.image) && versionOfImage(server.image) == server.version;
    if (const auto& version = server.version; version &&
        (server.kind == Kind::Prometheus ? version->major < (isOwnImage ? 2 : 1) : isOwnImage && version->major > 0))
        server.version.reset();
    if (server.version && !isOwnImage)
        return;
    server.gaps.push_back({.why = server.version ? Gap::Why::Assumed : Gap::Why::Unknown,
        .aspect = Aspect::Release,
        .place = server.place,
        .text = server.version
            ? filled(Words::tr("HA Lab assumes that the tag of %1 is the program's release."), {server.image})
            : Words::tr("The files do not name the release.")});
}

bool areAllKnown(const std::vector<Text>& arguments)
{
    return std::ranges::all_of(arguments, [](const Text& argument) {
        return isKnown(argument) || (argument.value.starts_with('-') && isKnownFrom(argument));
    });
}

} // namespace halab::deploy
