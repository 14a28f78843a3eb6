#include "deploy/sources/docker_run.h"

#include "base/words.h"
#include "deploy/paths.h"
#include "deploy/sources/programs.h"
#include "deploy/sources/shell/words.h"
#include "deploy/sources/variables.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

namespace halab::deploy {

namespace {

/// Options that take no value; all others do.
constexpr std::array<std::string_view, 20> runSwitches{"detach", "disable-content-trust", "help", "init", "interactive",
    "no-healthcheck", "no-hosts", "oom-kill-disable", "privileged", "publish-all", "quiet", "read-only", "replace",
    "rm", "rmi", "sig-proxy", "tls-verify", "tty", "attachable", "internal"};
/// Single-character options that take no value.
constexpr std::string_view shortSwitches = "ditPq";

/// Returns the long form of a short option, or "?" for options that are ignored.
std::string_view longName(char option)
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
    case 'l':
        return "label";
    default:
        return "?";
    }
}

/// Iterates over command-line options as Docker parses them, stopping at the first positional argument.
class Options {
public:
    explicit Options(const std::vector<Text>& words, std::size_t from)
        : m_words(words)
        , m_next(from)
    {
    }

    /// Reads the next option into `name` and `value`. Returns false if the next word is not an option.
    bool next()
    {
        if (m_next >= m_words.size() || !m_words[m_next].value.starts_with('-') || m_words[m_next].value == "-")
            return false;
        const Text& word = m_words[m_next++];
        value = {.value = {}, .place = word.place, .known = word.known};
        if (word.value.starts_with("--")) {
            const auto equals = word.value.find('=');
            name = word.value.substr(2, equals == std::string::npos ? equals : equals - 2);
            if (equals != std::string::npos)
                value.value = word.value.substr(equals + 1);
            else if (std::ranges::find(runSwitches, name) == runSwitches.end())
                takeValue();
            return true;
        }
        const auto option = word.value.find_first_not_of(shortSwitches, 1);
        if (option == std::string::npos) {
            name = "?";
            return true;
        }
        name = longName(word.value[option]);
        value.value = word.value.substr(option + 1);
        if (value.value.starts_with('='))
            value.value.erase(0, 1);
        if (option + 1 == word.value.size())
            takeValue();
        return true;
    }

    /// Skips an unresolved variable such as "$OPTIONS" if a Prometheus or Alertmanager image follows later, because it
    /// must then hold options. Returns true if it skipped one.
    bool skipUnknown()
    {
        if (m_next >= m_words.size() || m_words[m_next].known || !m_words[m_next].value.starts_with("${"))
            return false;
        const bool isBeforeImage = std::any_of(m_words.begin() + static_cast<std::ptrdiff_t>(m_next) + 1, m_words.end(),
            [](const Text& word) { return kindOf(word.value, {}) != Kind::Other; });
        m_next += isBeforeImage ? 1 : 0;
        hasSkipped = hasSkipped || isBeforeImage;
        return isBeforeImage;
    }

    std::size_t at() const { return m_next; }

    std::string name;
    Text value;
    bool hasSkipped = false;

private:
    void takeValue()
    {
        if (m_next < m_words.size())
            value = m_words[m_next++];
    }

    const std::vector<Text>& m_words;
    std::size_t m_next;
};

/// Returns the index of the word after a subcommand such as "docker run" or "sudo podman container run", or 0 if the
/// command does not match `group` and `verb`.
std::size_t behind(const std::vector<Text>& words, std::string_view group, std::string_view verb)
{
    std::size_t i = 0;
    while (i < words.size() && (words[i].value == "sudo" || words[i].value == "exec" || words[i].value == "nohup"))
        ++i;
    if (i == words.size())
        return 0;
    const auto program = fileNameOf(words[i].value);
    if (program != "docker" && program != "podman" && program != "nerdctl")
        return 0;
    Options options(words, i + 1);
    while (options.next()) { } // skip Docker's global options
    i = options.at();
    if (i < words.size() && words[i].value == group)
        ++i;
    else if (group == "network")
        return 0;
    return i < words.size() && words[i].value == verb ? i + 1 : 0;
}

/// Parses the value of --mount into `volume`.
void addMount(const Text& written, Volume& volume)
{
    std::string_view rest = written.value;
    while (!rest.empty()) {
        const auto part = rest.substr(0, rest.find(','));
        rest.remove_prefix(std::min(part.size() + 1, rest.size()));
        const auto equals = std::min(part.find('='), part.size());
        const auto key = part.substr(0, equals);
        const std::string value(part.substr(std::min(equals + 1, part.size())));
        if (key == "type")
            volume.type = value == "bind" ? Volume::Type::Folder
                : value == "tmpfs"        ? Volume::Type::Memory
                                          : Volume::Type::Named;
        else if (key == "source" || key == "src")
            volume.source = {.value = value, .place = written.place, .known = value.find("${") == std::string::npos};
        else if (key == "target" || key == "dst" || key == "destination")
            volume.target = value;
    }
}

/// Converts a host path in a command that runs in `folder` to an input path.
std::string hostPath(const std::string& folder, const std::string& path)
{
    return path.starts_with(shell::here) ? shell::withoutHere(path) : pathFrom(folder, path);
}

void addVolume(std::vector<Volume>& volumes, Volume volume, const std::string& folder)
{
    auto& source = volume.source;
    if (source.value.empty() && volume.type == Volume::Type::Named)
        volume.type = Volume::Type::Anonymous;
    if (source.value.starts_with('~'))
        source.known = false;
    else if (volume.type == Volume::Type::Folder && source.known)
        source.value = hostPath(folder, source.value);
    if (volume.type == Volume::Type::Named)
        volume.isNetworkFileSystem = Answer::Unknown;
    volumes.push_back(std::move(volume));
}

void addVariable(Container& container, const Text& written)
{
    const auto equals = written.value.find('=');
    const std::string name = written.value.substr(0, equals);
    const bool isWritten = equals != std::string::npos; // otherwise it is inherited from the shell
    container.environment[name] = {.value = isWritten ? written.value.substr(equals + 1) : "",
        .place = written.place,
        .known = written.known && isWritten};
}

void addVariables(Reading& reading, Container& container, const Text& written, const std::string& folder)
{
    const std::string file = hostPath(folder, written.value);
    const auto found = reading.files.find(file);
    if (found == reading.files.end()) {
        container.isEnvironmentKnown = false;
        container.gaps.push_back(missingVariables({.value = file, .place = written.place}));
        return;
    }
    reading.used.insert(file);
    for (auto& [name, value] : readEnvironmentFile(found->second, file, {}, &container.gaps))
        container.environment.try_emplace(name, value);
}

/// Adds the network and aliases of a --network value: "NAME", Docker's "name=NAME,alias=OTHER" or Podman's
/// "NAME:alias=OTHER".
void addNetwork(DockerRun& run, const std::string& written)
{
    const bool isOfOther = written.starts_with("container:") || written.starts_with("ns:");
    const auto colon = isOfOther ? std::string::npos : written.find(':');
    const bool isDockers = colon == std::string::npos && written.find('=') != std::string::npos;
    std::string name = isDockers ? "" : written.substr(0, colon);
    std::string_view rest = isDockers ? std::string_view(written)
        : colon == std::string::npos  ? std::string_view()
                                      : std::string_view(written).substr(colon + 1);
    while (!rest.empty()) {
        const auto part = rest.substr(0, rest.find(','));
        rest.remove_prefix(std::min(part.size() + 1, rest.size()));
        if (part.starts_with("name="))
            name = part.substr(5);
        else if (part.starts_with("alias="))
            run.otherNames.emplace_back(part.substr(6));
    }
    run.networks.push_back(std::move(name));
}

void take(Reading& reading, const Options& option, const std::string& folder, DockerRun& run)
{
    Container& container = run.container;
    const std::string& name = option.name;
    const Text& value = option.value;
    if (name == "name") {
        container.name = value.value;
    } else if (name == "env") {
        addVariable(container, value);
    } else if (name == "env-file") {
        addVariables(reading, container, value, folder);
    } else if (name == "publish") {
        addPublished(container.published, value);
    } else if (name == "volume") {
        addVolume(container.volumes, readVolume(value), folder);
    } else if (name == "mount") {
        Volume volume{.type = Volume::Type::Named, .source = {}, .target = {}, .document = {}, .place = value.place};
        addMount(value, volume);
        addVolume(container.volumes, std::move(volume), folder);
    } else if (name == "tmpfs") {
        const auto target = value.value.substr(0, value.value.find(':'));
        container.volumes.push_back(
            {.type = Volume::Type::Memory, .source = {}, .target = target, .document = {}, .place = value.place});
    } else if (name == "network" || name == "net") {
        addNetwork(run, value.value);
    } else if (name == "network-alias" || name == "net-alias") {
        run.otherNames.push_back(value.value);
    } else if (name == "add-host") {
        const auto end = value.value.find_first_of(":=");
        if (end != std::string::npos)
            run.hosts.emplace_back(value.value.substr(0, end), value.value.substr(end + 1));
    } else if (name == "volumes-from") {
        container.gaps.push_back({.why = Gap::Why::PassedOver,
            .aspect = Aspect::Storage,
            .place = value.place,
            .text = Words::tr("HA Lab does not follow --volumes-from.")});
    } else if (name == "entrypoint") {
        container.entrypoint = shell::splitWords(value);
    }
}

} // namespace

std::optional<DockerRun> readDockerRun(Reading& reading, const std::vector<Text>& words, const std::string& folder)
{
    auto first = behind(words, "container", "run");
    if (first == 0)
        first = behind(words, "container", "create");
    if (first == 0)
        return std::nullopt;
    DockerRun run;
    Options option(words, first);
    do {
        while (option.next())
            take(reading, option, folder, run);
    } while (option.skipUnknown());
    run.container.isEnvironmentKnown = run.container.isEnvironmentKnown && !option.hasSkipped;
    if (option.hasSkipped)
        run.container.gaps.push_back({.why = Gap::Why::Unknown,
            .aspect = Aspect::All,
            .place = words.front().place,
            .text = Words::tr("A variable without a value gives this container more options.")});
    if (option.at() >= words.size())
        return std::nullopt;
    run.container.place = words.front().place;
    run.container.image = words[option.at()];
    if (option.at() + 1 < words.size())
        run.container.arguments.emplace(words.begin() + static_cast<std::ptrdiff_t>(option.at()) + 1, words.end());
    return run;
}

std::optional<std::pair<std::string, DockerNetwork>> readNetworkCreate(const std::vector<Text>& words)
{
    const auto first = behind(words, "network", "create");
    if (first == 0)
        return std::nullopt;
    DockerNetwork network;
    for (std::size_t i = first; i < words.size(); ++i) {
        const std::string &word = words[i].value, &before = words[i - 1].value;
        const std::string driver = word.starts_with("--driver=") ? word.substr(word.find('=') + 1)
            : before == "-d" || before == "--driver"             ? word
                                                                 : std::string();
        if (driver == "macvlan" || driver == "ipvlan" || driver == "overlay")
            network.endsAtMachine = false;
    }
    std::string name;
    for (std::size_t at = first; at < words.size(); ++at) { // options may follow the name
        Options option(words, at);
        while (option.next()) {
            network.isInternal = network.isInternal || (option.name == "internal" && option.value.value != "false");
            if (option.name == "subnet")
                network.subnet = option.value.value;
        }
        at = option.at();
        if (at < words.size())
            name = words[at].value;
    }
    return std::pair{name, network};
}

} // namespace halab::deploy
