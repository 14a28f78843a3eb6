#include "deploy/sources/docker_run.h"

#include "base/i18n.h"
#include "deploy/paths.h"
#include "deploy/sources/docker_network.h"
#include "deploy/sources/programs.h"
#include "deploy/sources/shell/words.h"
#include "deploy/sources/variables.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

namespace halab::deploy {

namespace {

/// The long options of the Docker command line that take no value. All other long options take a value.
constexpr std::array<std::string_view, 20> runSwitches{"detach", "disable-content-trust", "help", "init", "interactive",
    "no-healthcheck", "no-hosts", "oom-kill-disable", "privileged", "publish-all", "quiet", "read-only", "replace",
    "rm", "rmi", "sig-proxy", "tls-verify", "tty", "attachable", "internal"};
/// The single-letter options of the Docker command line that take no value.
constexpr std::string_view shortSwitches = "ditPq";

/// Returns the long form of a short option, or "?" for options that are ignored.
std::string_view longOptionName(char option)
{
    switch (option) {
    case 'e':
        return "env";
    case 'p':
        return "publish";
    case 'v':
        return "volume";
    case 'h':
        return "hostname";
    case 'm':
        return "memory";
    case 'l':
        return "label";
    default:
        return "?";
    }
}

/// Iterates over command-line options as Docker parses them, stopping at the first positional argument.
class DockerOptionParser {
public:
    explicit DockerOptionParser(const std::vector<SourceValue>& words, std::size_t from)
        : m_words(words)
        , m_nextIndex(from)
    {
    }

    /// Reads the next option into `name` and `value`. Returns false if the next word is not an option.
    bool next()
    {
        if (m_nextIndex >= m_words.size() || !m_words[m_nextIndex].value.starts_with('-') ||
            m_words[m_nextIndex].value == "-")
            return false;
        const SourceValue& word = m_words[m_nextIndex++];
        value = {.value = {}, .location = word.location, .known = word.known};
        if (word.value.starts_with("--")) {
            const auto equals = word.value.find('=');
            name = word.value.substr(2, equals == std::string::npos ? equals : equals - 2);
            if (equals != std::string::npos)
                value.value = word.value.substr(equals + 1);
            else if (!std::ranges::contains(runSwitches, name))
                consumeValue();
            return true;
        }
        const auto option = word.value.find_first_not_of(shortSwitches, 1);
        if (option == std::string::npos) {
            name = "?";
            return true;
        }
        name = longOptionName(word.value[option]);
        value.value = word.value.substr(option + 1);
        if (value.value.starts_with('='))
            value.value.erase(0, 1);
        if (option + 1 == word.value.size())
            consumeValue();
        return true;
    }

    /// Skips the next word if it is an unresolved variable that holds options, such as "$OPTIONS". A variable is taken
    /// to hold options if a Prometheus or Alertmanager image follows later. Returns true if the word was skipped.
    bool skipUnresolvedVariable()
    {
        if (m_nextIndex >= m_words.size() || m_words[m_nextIndex].known ||
            !m_words[m_nextIndex].value.starts_with("${"))
            return false;
        const bool isBeforeImage =
            std::any_of(m_words.begin() + static_cast<std::ptrdiff_t>(m_nextIndex) + 1, m_words.end(),
                [](const SourceValue& word) { return detectServerKind(word.value, {}) != ServerKind::Other; });
        m_nextIndex += isBeforeImage ? 1 : 0;
        hasSkippedVariable = hasSkippedVariable || isBeforeImage;
        return isBeforeImage;
    }

    std::size_t nextIndex() const { return m_nextIndex; }

    std::string name;
    SourceValue value;
    bool hasSkippedVariable = false;

private:
    void consumeValue()
    {
        if (m_nextIndex < m_words.size())
            value = m_words[m_nextIndex++];
    }

    const std::vector<SourceValue>& m_words;
    std::size_t m_nextIndex;
};

/// Matches the command `words` against a Docker subcommand such as "docker run" or "sudo podman container run". In the
/// second example, `group` is "container" and `verb` is "run". Returns the index of the word after `verb`, or 0 if the
/// command does not match.
std::size_t indexAfterSubcommand(const std::vector<SourceValue>& words, std::string_view group, std::string_view verb)
{
    std::size_t i = 0;
    while (i < words.size() && (words[i].value == "sudo" || words[i].value == "exec" || words[i].value == "nohup"))
        ++i;
    if (i == words.size())
        return 0;
    const auto program = fileNameOf(words[i].value);
    if (program != "docker" && program != "podman" && program != "nerdctl")
        return 0;
    DockerOptionParser options(words, i + 1);
    while (options.next()) { } // skip Docker's global options
    i = options.nextIndex();
    if (i < words.size() && words[i].value == group)
        ++i;
    else if (group == "network")
        return 0;
    return i < words.size() && words[i].value == verb ? i + 1 : 0;
}

/// Parses the value of --mount into `volume`.
void parseMountOption(const SourceValue& spec, ContainerVolume& volume)
{
    for (const std::string& part : splitAt(spec.value, ',')) {
        const auto equals = std::min(part.find('='), part.size());
        const auto key = part.substr(0, equals);
        const std::string value = part.substr(std::min(equals + 1, part.size()));
        if (key == "type")
            volume.type = value == "bind" ? ContainerVolume::Type::Bind
                : value == "tmpfs"        ? ContainerVolume::Type::Tmpfs
                                          : ContainerVolume::Type::Named;
        else if (key == "source" || key == "src")
            volume.source = {.value = value, .location = spec.location, .known = !value.contains("${")};
        else if (key == "target" || key == "dst" || key == "destination")
            volume.target = value;
    }
}

void addVolume(std::vector<ContainerVolume>& volumes, ContainerVolume volume, const std::string& folder)
{
    auto& source = volume.source;
    if (source.value.empty() && volume.type == ContainerVolume::Type::Named)
        volume.type = ContainerVolume::Type::Anonymous;
    if (source.value.starts_with('~'))
        source.known = false;
    else if (volume.type == ContainerVolume::Type::Bind && source.known)
        source.value = shell::resolveCommandPath(folder, source.value);
    volumes.push_back(std::move(volume));
}

void applyEnvOption(DockerContainer& container, const SourceValue& spec)
{
    const auto equals = spec.value.find('=');
    const std::string name = spec.value.substr(0, equals);
    const bool hasValue = equals != std::string::npos; // otherwise it is inherited from the shell
    container.environment[name] = {.value = hasValue ? spec.value.substr(equals + 1) : "",
        .location = spec.location,
        .known = spec.known && hasValue};
}

void applyEnvFileOption(
    DeploymentInput& input, DockerContainer& container, const SourceValue& spec, const std::string& folder)
{
    const std::string file = shell::resolveCommandPath(folder, spec.value);
    const auto found = input.files.find(file);
    if (found == input.files.end()) {
        container.isEnvironmentKnown = false;
        container.gaps.push_back(missingEnvFileGap({.value = file, .location = spec.location}));
        return;
    }
    input.usedFiles.insert(file);
    for (auto& [name, value] : readEnvironmentFile(found->second, file, {}, &container.gaps))
        container.environment.try_emplace(name, value);
}

/// Adds the network and aliases of a --network value: "NAME", Docker's "name=NAME,alias=OTHER" or Podman's
/// "NAME:alias=OTHER".
void addNetwork(DockerRun& run, const std::string& spec)
{
    const bool joinsOtherNamespace = spec.starts_with("container:") || spec.starts_with("ns:");
    const auto colon = joinsOtherNamespace ? std::string::npos : spec.find(':');
    const bool isDockerSyntax = colon == std::string::npos && spec.contains('=');
    std::string name = isDockerSyntax ? "" : spec.substr(0, colon);
    const std::string options = spec.substr(isDockerSyntax ? 0 : std::min(name.size() + 1, spec.size()));
    for (const std::string& part : splitAt(options, ',')) {
        if (part.starts_with("name="))
            name = part.substr(5);
        else if (part.starts_with("alias="))
            run.networkAliases.emplace_back(part.substr(6));
    }
    run.networks.push_back(std::move(name));
}

void applyRunOption(DeploymentInput& input, const DockerOptionParser& option, const std::string& folder, DockerRun& run)
{
    DockerContainer& container = run.container;
    const std::string& name = option.name;
    const SourceValue& value = option.value;
    if (name != "name" && name != "env" && name != "publish") // these are compared as what they become
        container.platform.readOption(name, value.value);
    if (name == "name") {
        container.name = value.value;
    } else if (name == "env") {
        applyEnvOption(container, value);
    } else if (name == "env-file") {
        applyEnvFileOption(input, container, value, folder);
    } else if (name == "publish") {
        addPublishedPort(container.publishedPorts, value);
    } else if (name == "volume") {
        addVolume(container.volumes, parseVolume(value), folder);
    } else if (name == "mount") {
        ContainerVolume volume{.type = ContainerVolume::Type::Named,
            .source = {},
            .target = {},
            .document = {},
            .location = value.location};
        parseMountOption(value, volume);
        addVolume(container.volumes, std::move(volume), folder);
    } else if (name == "tmpfs") {
        const auto target = value.value.substr(0, value.value.find(':'));
        container.volumes.push_back({.type = ContainerVolume::Type::Tmpfs,
            .source = {},
            .target = target,
            .document = {},
            .location = value.location});
    } else if (name == "network" || name == "net") {
        addNetwork(run, value.value);
    } else if (name == "network-alias" || name == "net-alias") {
        run.networkAliases.push_back(value.value);
    } else if (name == "add-host") {
        const auto end = value.value.find_first_of(":=");
        if (end != std::string::npos)
            run.extraHosts.emplace_back(value.value.substr(0, end), value.value.substr(end + 1));
    } else if (name.starts_with("dns")) {
        container.gaps.push_back(customDnsGap("--" + name, value.location));
    } else if (name == "volumes-from") {
        container.gaps.push_back({.reason = Gap::Reason::Skipped,
            .aspect = ServerAspect::Storage,
            .location = value.location,
            .text = I18n::tr("HA Lab does not follow --volumes-from.")});
    } else if (name == "entrypoint") {
        container.entrypoint = shell::splitWords(value);
    }
}

} // namespace

std::optional<DockerRun> readDockerRun(
    DeploymentInput& input, const std::vector<SourceValue>& words, const std::string& folder)
{
    auto first = indexAfterSubcommand(words, "container", "run");
    if (first == 0)
        first = indexAfterSubcommand(words, "container", "create");
    if (first == 0)
        return std::nullopt;
    DockerRun run;
    DockerOptionParser option(words, first);
    do {
        while (option.next())
            applyRunOption(input, option, folder, run);
    } while (option.skipUnresolvedVariable());
    run.container.isEnvironmentKnown = run.container.isEnvironmentKnown && !option.hasSkippedVariable;
    if (option.hasSkippedVariable)
        run.container.gaps.push_back({.reason = Gap::Reason::Unknown,
            .aspect = ServerAspect::All,
            .location = words.front().location,
            .text = I18n::tr("A variable without a value gives this container more options.")});
    if (option.nextIndex() >= words.size())
        return std::nullopt;
    run.container.location = words.front().location;
    run.container.image = words[option.nextIndex()];
    if (option.nextIndex() + 1 < words.size())
        run.container.arguments.emplace(
            words.begin() + static_cast<std::ptrdiff_t>(option.nextIndex()) + 1, words.end());
    return run;
}

std::optional<std::pair<std::string, DockerNetwork>> readNetworkCreate(const std::vector<SourceValue>& words)
{
    const auto first = indexAfterSubcommand(words, "network", "create");
    if (first == 0)
        return std::nullopt;
    DockerNetwork network;
    for (std::size_t i = first; i < words.size(); ++i) {
        const std::string &word = words[i].value, &previous = words[i - 1].value;
        const std::string driver = word.starts_with("--driver=") ? word.substr(word.find('=') + 1)
            : previous == "-d" || previous == "--driver"         ? word
                                                                 : std::string();
        if (driver == "macvlan" || driver == "ipvlan" || driver == "overlay")
            network.isHostLocal = false;
    }
    std::string name;
    for (std::size_t at = first; at < words.size(); ++at) { // options may follow the name
        DockerOptionParser option(words, at);
        while (option.next()) {
            network.isInternal = network.isInternal || (option.name == "internal" && option.value.value != "false");
            if (option.name == "subnet")
                network.subnet = option.value.value;
        }
        at = option.nextIndex();
        if (at < words.size())
            name = words[at].value;
    }
    return std::pair{name, network};
}

} // namespace halab::deploy
