#include "deploy/sources/systemd/quadlets.h"

#include "deploy/paths.h"
#include "deploy/sources/shell/words.h"
#include "deploy/sources/systemd/unit.h"
#include "deploy/sources/variables.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

namespace halab::deploy::systemd {

namespace {

constexpr std::string_view suffix = ".container";

/// Returns the folder that represents the machine's root: "m1" for "m1/etc/containers/systemd". Returns `folder` itself
/// if it is not a standard Quadlet path.
std::string rootOf(const std::string& folder)
{
    const std::string whole = "/" + folder + "/";
    for (const std::string_view part :
        {"/etc/containers/systemd/", "/usr/share/containers/systemd/", "/containers/systemd/"})
        if (const auto at = whole.find(part); at != std::string::npos)
            return at == 0 ? "" : at == 1 ? "/" : folder.substr(0, at - 1);
    return folder;
}

/// Returns the unit name of a file: "prometheus" for "a/prometheus.container".
std::string unitOf(const std::string& file)
{
    const auto last = fileNameOf(file);
    return std::string(last.substr(0, last.rfind('.')));
}

/// Expands systemd specifiers such as %p and %i. Machine-dependent ones become unresolved variables.
Text withSpecifiers(Text text, const std::string& unit)
{
    const auto at = std::min(unit.find('@'), unit.size());
    const std::string instance = unit.substr(std::min(at + 1, unit.size()));
    std::string out;
    for (std::size_t i = 0; i < text.value.size(); ++i) {
        if (text.value[i] != '%' || i + 1 == text.value.size()) {
            out += text.value[i];
            continue;
        }
        const char specifier = text.value[++i];
        if (specifier == '%')
            out += '%';
        else if (specifier == 'p')
            out += unit.substr(0, at);
        else if (specifier == 'N')
            out += unit;
        else if (specifier == 'n')
            out += unit + ".service";
        else if (specifier == 'i' && !instance.empty())
            out += instance;
        else if (specifier == 'h')
            out += '~';
        else {
            out += "${" + std::string(1, specifier) + "}";
            text.known = false;
        }
    }
    text.value = std::move(out);
    return text;
}

/// The entries of one Quadlet file and its drop-ins.
class UnitFile {
public:
    UnitFile(Reading& reading, const std::string& name)
        : m_unit(unitOf(name))
    {
        take(reading, name);
        const std::string dropIns = name + ".d/";
        for (auto it = reading.files.lower_bound(dropIns); it != reading.files.end(); ++it) {
            if (!it->first.starts_with(dropIns))
                break;
            if (it->first.ends_with(".conf"))
                take(reading, it->first);
        }
    }

    /// Returns all values of `key`, with specifiers expanded. An empty assignment clears the earlier values.
    std::vector<Text> all(std::string_view section, std::string_view key) const
    {
        std::vector<Text> out;
        for (const Entry& entry : m_entries) {
            if (entry.section != section || entry.key != key)
                continue;
            if (entry.value.value.empty())
                out.clear();
            else
                out.push_back(withSpecifiers(entry.value, m_unit));
        }
        return out;
    }

    Text last(std::string_view section, std::string_view key) const
    {
        const auto values = all(section, key);
        return values.empty() ? Text() : values.back();
    }

    std::string textOr(std::string_view section, std::string_view key, const std::string& other) const
    {
        const Text value = last(section, key);
        return value.value.empty() ? other : value.value;
    }

    /// Returns the location of the first entry in `section`.
    Place placeOf(std::string_view section) const
    {
        const auto found = std::ranges::find(m_entries, section, &Entry::section);
        return found == m_entries.end() ? Place() : found->value.place;
    }
    const std::string& unit() const { return m_unit; }

private:
    void take(Reading& reading, const std::string& file)
    {
        reading.used.insert(file);
        std::ranges::move(readEntries(reading.files.at(file), file), std::back_inserter(m_entries));
    }

    std::string m_unit;
    std::vector<Entry> m_entries;
};

/// Converts a .container unit to the `podman run` command that Podman would generate, and parses it with
/// readDockerRun().
class ContainerReader {
public:
    ContainerReader(Reading& reading, const std::string& file)
        : m_reading(reading)
        , m_folder(folderOf(file))
        , m_file(reading, file)
    {
    }

    std::optional<DockerRun> read()
    {
        const Place place = m_file.placeOf("Container");
        m_words = {{.value = "podman", .place = place}, {.value = "run", .place = place}};
        std::string name = "systemd-" + m_file.unit();
        std::ranges::replace(name, '@', '_');
        add("name", {.value = m_file.textOr("Container", "ContainerName", name), .place = place});
        struct Option {
            std::string_view key, name;
        };
        static constexpr std::array options{Option{"EnvironmentFile", "env-file"}, Option{"Mount", "mount"},
            Option{"Tmpfs", "tmpfs"}, Option{"NetworkAlias", "network-alias"}, Option{"PublishPort", "publish"},
            Option{"AddHost", "add-host"}, Option{"Entrypoint", "entrypoint"}};
        for (const auto& [key, option] : options)
            for (Text& value : m_file.all("Container", key))
                add(option, std::move(value));
        for (const Text& line : m_file.all("Container", "Environment"))
            for (Text& word : shell::splitWords(line))
                add("env", std::move(word));
        for (Text& volume : m_file.all("Container", "Volume"))
            add("volume", named(std::move(volume), ".volume", "VolumeName"));
        for (Text& network : m_file.all("Container", "Network"))
            add("network", named(std::move(network), ".network", "NetworkName"));
        if (Text pod = m_file.last("Container", "Pod"); !pod.value.empty()) {
            pod.value.insert(0, "container:");
            add("network", std::move(pod));
        }
        for (const Text& line : m_file.all("Container", "PodmanArgs"))
            std::ranges::move(shell::splitWords(line), std::back_inserter(m_words));
        addProgram();
        return readDockerRun(m_reading, m_words, m_folder);
    }

private:
    void add(std::string_view option, Text value)
    {
        value.value = "--" + std::string(option) + "=" + value.value;
        m_words.push_back(std::move(value));
    }

    /// Replaces a leading reference to another unit ("data.volume:/prometheus") with the name that the unit sets in
    /// `key`, or with Podman's default name.
    Text named(Text written, std::string_view kind, std::string_view key) const
    {
        const auto end = std::min(written.value.find(':'), written.value.size());
        const std::string file = written.value.substr(0, end);
        if (!file.ends_with(kind))
            return written;
        std::string name = "systemd-" + unitOf(file);
        if (const auto path = pathFrom(m_folder, file); m_reading.files.contains(path))
            name = UnitFile(m_reading, path).textOr(kind == ".volume" ? "Volume" : "Network", key, name);
        written.value.replace(0, end, name);
        return written;
    }

    void addProgram()
    {
        Text image = m_file.last("Container", "Image");
        const bool isPulled = image.value.ends_with(".image");
        if (const auto path = pathFrom(m_folder, image.value);
            (isPulled || image.value.ends_with(".build")) && m_reading.files.contains(path))
            image = isPulled ? UnitFile(m_reading, path).last("Image", "Image")
                             : UnitFile(m_reading, path).last("Build", "ImageTag");
        m_words.push_back(std::move(image));
        Variables variables;
        for (const Text& line : m_file.all("Service", "Environment"))
            for (const Text& word : shell::splitWords(line))
                if (const auto equals = word.value.find('='); equals != std::string::npos)
                    variables[word.value.substr(0, equals)] = {
                        .value = word.value.substr(equals + 1), .place = word.place, .known = word.known};
        for (const Text& word : shell::splitWords(m_file.last("Container", "Exec"))) {
            Text argument = withVariables(word.value, word.place, variables);
            argument.known = argument.known && word.known;
            m_words.push_back(std::move(argument));
        }
    }

    Reading& m_reading;
    std::string m_folder;
    UnitFile m_file;
    std::vector<Text> m_words;
};

/// Rewrites the sources of bind mounts to input paths if the input contains them under `root`.
void findMounts(const Reading& reading, const std::string& root, std::vector<Volume>& volumes)
{
    for (Volume& volume : volumes) {
        if (volume.type != Volume::Type::Folder || !volume.source.value.starts_with('/'))
            continue;
        const auto name = pathFrom(root, std::string_view(volume.source.value).substr(1));
        if (isAtHand(reading, name))
            volume.source.value = name;
    }
}

/// Returns true if `file` is a template unit whose instances are in the input. The template itself then starts nothing.
bool hasInstances(const Reading& reading, const std::string& file)
{
    if (!file.ends_with("@.container"))
        return false;
    const std::string begin = file.substr(0, file.size() - suffix.size());
    return std::ranges::any_of(reading.files, [&](const auto& one) {
        return one.first != file && one.first.starts_with(begin) && one.first.ends_with(suffix);
    });
}

/// Returns true if two files have the same name. Their folders then represent separate machines; otherwise folders only
/// organize the files of one.
bool areMachines(const std::vector<std::string>& files)
{
    std::set<std::string_view> names;
    return !std::ranges::all_of(files, [&](const std::string& file) { return names.insert(fileNameOf(file)).second; });
}

} // namespace

std::vector<Quadlets> readQuadlets(Reading& reading)
{
    std::vector<std::string> files;
    for (const auto& [name, text] : reading.files)
        if (name.ends_with(suffix) && text.find("[Container]") != std::string::npos && !hasInstances(reading, name))
            files.push_back(name);
    const bool isMachineEach = areMachines(files);
    std::map<std::string, Quadlets> byMachine;
    for (const std::string& file : files) {
        const std::string folder = folderOf(file), root = rootOf(folder);
        const std::string machine = root != folder || isMachineEach ? root : "";
        auto run = ContainerReader(reading, file).read();
        if (!run)
            continue;
        findMounts(reading, root, run->container.volumes);
        Quadlets& quadlets = byMachine[machine];
        quadlets.machine = "Podman of " + (machine.empty() ? "." : machine);
        quadlets.runs.push_back(std::move(*run));
    }
    for (const auto& [name, text] : reading.files) {
        const auto found = byMachine.find(rootOf(folderOf(name)));
        if (!name.ends_with(".network") || text.find("[Network]") == std::string::npos)
            continue;
        const UnitFile file(reading, name);
        const std::string driver = file.textOr("Network", "Driver", "bridge");
        Quadlets* quadlets = found != byMachine.end() ? &found->second
            : byMachine.contains("")                  ? &byMachine.at("")
                                                      : nullptr;
        if (quadlets != nullptr)
            quadlets->networks[file.textOr("Network", "NetworkName", "systemd-" + file.unit())] = {
                .isInternal = file.textOr("Network", "Internal", "false") == "true",
                .subnet = file.textOr("Network", "Subnet", ""),
                .endsAtMachine = driver == "bridge"};
    }
    std::vector<Quadlets> out;
    out.reserve(byMachine.size());
    for (auto& [machine, quadlets] : byMachine)
        out.push_back(std::move(quadlets));
    return out;
}

} // namespace halab::deploy::systemd
