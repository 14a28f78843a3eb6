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

constexpr std::string_view containerSuffix = ".container";

/// Returns the folder that represents the machine's root: "m1" for "m1/etc/containers/systemd". Returns `folder` itself
/// if it is not a standard Quadlet path.
std::string machineRootOf(const std::string& folder)
{
    const std::string padded = "/" + folder + "/";
    for (const std::string_view part :
        {"/etc/containers/systemd/", "/usr/share/containers/systemd/", "/containers/systemd/"})
        if (const auto at = padded.find(part); at != std::string::npos)
            return at == 0 ? "" : at == 1 ? "/" : folder.substr(0, at - 1);
    return folder;
}

/// Returns the unit name of a file: "prometheus" for "a/prometheus.container".
std::string unitNameOf(const std::string& file)
{
    const auto fileName = fileNameOf(file);
    return std::string(fileName.substr(0, fileName.rfind('.')));
}

/// Expands systemd specifiers such as %p and %i. Machine-dependent ones become unresolved variables.
SourceValue expandSpecifiers(SourceValue text, const std::string& unit)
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
    UnitFile(DeploymentInput& input, const std::string& name)
        : m_unit(unitNameOf(name))
    {
        loadFile(input, name);
        const std::string dropIns = name + ".d/";
        for (auto it = input.files.lower_bound(dropIns); it != input.files.end(); ++it) {
            if (!it->first.starts_with(dropIns))
                break;
            if (it->first.ends_with(".conf"))
                loadFile(input, it->first);
        }
    }

    /// Returns all values of `key`, with specifiers expanded. An empty assignment clears the earlier values.
    std::vector<SourceValue> allValues(std::string_view section, std::string_view key) const
    {
        std::vector<SourceValue> out;
        for (const UnitEntry& entry : m_entries) {
            if (entry.section != section || entry.key != key)
                continue;
            if (entry.value.value.empty())
                out.clear();
            else
                out.push_back(expandSpecifiers(entry.value, m_unit));
        }
        return out;
    }

    SourceValue lastValue(std::string_view section, std::string_view key) const
    {
        const auto values = allValues(section, key);
        return values.empty() ? SourceValue() : values.back();
    }

    std::string valueOr(std::string_view section, std::string_view key, const std::string& fallback) const
    {
        const SourceValue value = lastValue(section, key);
        return value.value.empty() ? fallback : value.value;
    }

    /// Returns the location of the first entry in `section`.
    SourceLocation sectionLocation(std::string_view section) const
    {
        const auto found = std::ranges::find(m_entries, section, &UnitEntry::section);
        return found == m_entries.end() ? SourceLocation() : found->value.location;
    }
    const std::string& unit() const { return m_unit; }

private:
    void loadFile(DeploymentInput& input, const std::string& file)
    {
        input.usedFiles.insert(file);
        std::ranges::move(readEntries(input.files.at(file), file), std::back_inserter(m_entries));
    }

    std::string m_unit;
    std::vector<UnitEntry> m_entries;
};

/// Converts a .container unit to the `podman run` command that Podman would generate, and parses it with
/// readDockerRun().
class ContainerReader {
public:
    ContainerReader(DeploymentInput& input, const std::string& file)
        : m_input(input)
        , m_folder(folderOf(file))
        , m_file(input, file)
    {
    }

    std::optional<DockerRun> read()
    {
        const SourceLocation location = m_file.sectionLocation("Container");
        m_words = {{.value = "podman", .location = location}, {.value = "run", .location = location}};
        std::string name = "systemd-" + m_file.unit();
        std::ranges::replace(name, '@', '_');
        addOption("name", {.value = m_file.valueOr("Container", "ContainerName", name), .location = location});
        struct KeyToOption {
            std::string_view key, name;
        };
        static constexpr std::array options{KeyToOption{"EnvironmentFile", "env-file"}, KeyToOption{"Mount", "mount"},
            KeyToOption{"Tmpfs", "tmpfs"}, KeyToOption{"NetworkAlias", "network-alias"},
            KeyToOption{"PublishPort", "publish"}, KeyToOption{"AddHost", "add-host"},
            KeyToOption{"Entrypoint", "entrypoint"}};
        for (const auto& [key, option] : options)
            for (SourceValue& value : m_file.allValues("Container", key))
                addOption(option, std::move(value));
        for (const SourceValue& line : m_file.allValues("Container", "Environment"))
            for (SourceValue& word : shell::splitWords(line))
                addOption("env", std::move(word));
        for (SourceValue& volume : m_file.allValues("Container", "Volume"))
            addOption("volume", resolveUnitReference(std::move(volume), ".volume", "VolumeName"));
        for (SourceValue& network : m_file.allValues("Container", "Network"))
            addOption("network", resolveUnitReference(std::move(network), ".network", "NetworkName"));
        if (SourceValue pod = m_file.lastValue("Container", "Pod"); !pod.value.empty()) {
            pod.value.insert(0, "container:");
            addOption("network", std::move(pod));
        }
        for (const SourceValue& line : m_file.allValues("Container", "PodmanArgs"))
            std::ranges::move(shell::splitWords(line), std::back_inserter(m_words));
        addImageAndCommand();
        return readDockerRun(m_input, m_words, m_folder);
    }

private:
    void addOption(std::string_view option, SourceValue value)
    {
        value.value = "--" + std::string(option) + "=" + value.value;
        m_words.push_back(std::move(value));
    }

    /// Resolves a leading reference to another Quadlet unit, such as "data.volume" in "data.volume:/prometheus". The
    /// reference is replaced with the value of `key` in that unit. Falls back to Podman's default name, such as
    /// "systemd-data".
    SourceValue resolveUnitReference(SourceValue reference, std::string_view extension, std::string_view key) const
    {
        const auto end = std::min(reference.value.find(':'), reference.value.size());
        const std::string file = reference.value.substr(0, end);
        if (!file.ends_with(extension))
            return reference;
        std::string name = "systemd-" + unitNameOf(file);
        if (const auto path = resolvePath(m_folder, file); m_input.files.contains(path))
            name = UnitFile(m_input, path).valueOr(extension == ".volume" ? "Volume" : "Network", key, name);
        reference.value.replace(0, end, name);
        return reference;
    }

    void addImageAndCommand()
    {
        SourceValue image = m_file.lastValue("Container", "Image");
        const bool isPulled = image.value.ends_with(".image");
        if (const auto path = resolvePath(m_folder, image.value);
            (isPulled || image.value.ends_with(".build")) && m_input.files.contains(path))
            image = isPulled ? UnitFile(m_input, path).lastValue("Image", "Image")
                             : UnitFile(m_input, path).lastValue("Build", "ImageTag");
        m_words.push_back(std::move(image));
        VariableMap variables;
        for (const SourceValue& line : m_file.allValues("Service", "Environment"))
            for (const SourceValue& word : shell::splitWords(line))
                if (const auto equals = word.value.find('='); equals != std::string::npos)
                    variables[word.value.substr(0, equals)] = {
                        .value = word.value.substr(equals + 1), .location = word.location, .known = word.known};
        for (const SourceValue& word : shell::splitWords(m_file.lastValue("Container", "Exec"))) {
            SourceValue argument = interpolateVariables(word.value, word.location, variables);
            argument.known = argument.known && word.known;
            m_words.push_back(std::move(argument));
        }
    }

    DeploymentInput& m_input;
    std::string m_folder;
    UnitFile m_file;
    std::vector<SourceValue> m_words;
};

/// Points bind mounts at the files that were read. Looks up each absolute source path under the input folder `root`. If
/// it exists there, replaces the source with that input path.
void resolveQuadletMounts(const DeploymentInput& input, const std::string& root, std::vector<ContainerVolume>& volumes)
{
    for (ContainerVolume& volume : volumes) {
        if (volume.type != ContainerVolume::Type::Bind || !volume.source.value.starts_with('/'))
            continue;
        const auto name = resolvePath(root, std::string_view(volume.source.value).substr(1));
        if (hasInputPath(input, name))
            volume.source.value = name;
    }
}

/// Returns true if `file` is a template unit whose instances are in the input. The template itself then starts nothing.
bool hasInstances(const DeploymentInput& input, const std::string& file)
{
    if (!file.ends_with("@.container"))
        return false;
    const std::string prefix = file.substr(0, file.size() - containerSuffix.size());
    return std::ranges::any_of(input.files, [&](const auto& entry) {
        return entry.first != file && entry.first.starts_with(prefix) && entry.first.ends_with(containerSuffix);
    });
}

/// Returns true if two of the Quadlet `files` have the same file name. The caller then treats each folder as a separate
/// machine. Otherwise it assigns all files to one machine.
bool hasDuplicateFileNames(const std::vector<std::string>& files)
{
    std::set<std::string_view> names;
    return !std::ranges::all_of(files, [&](const std::string& file) { return names.insert(fileNameOf(file)).second; });
}

} // namespace

std::vector<Quadlets> readQuadlets(DeploymentInput& input)
{
    std::vector<std::string> files;
    for (const auto& [name, text] : input.files)
        if (name.ends_with(containerSuffix) && text.contains("[Container]") && !hasInstances(input, name))
            files.push_back(name);
    const bool isMachinePerFolder = hasDuplicateFileNames(files);
    std::map<std::string, Quadlets> byMachine;
    for (const std::string& file : files) {
        const std::string folder = folderOf(file), root = machineRootOf(folder);
        const std::string machine = root != folder || isMachinePerFolder ? root : "";
        auto run = ContainerReader(input, file).read();
        if (!run)
            continue;
        resolveQuadletMounts(input, root, run->container.volumes);
        Quadlets& quadlets = byMachine[machine];
        quadlets.machine = "Podman of " + (machine.empty() ? "." : machine);
        quadlets.runs.push_back(std::move(*run));
    }
    for (const auto& [name, text] : input.files) {
        const auto found = byMachine.find(machineRootOf(folderOf(name)));
        if (!name.ends_with(".network") || !text.contains("[Network]"))
            continue;
        const UnitFile file(input, name);
        const std::string driver = file.valueOr("Network", "Driver", "bridge");
        Quadlets* quadlets = found != byMachine.end() ? &found->second
            : byMachine.contains("")                  ? &byMachine.at("")
                                                      : nullptr;
        if (quadlets != nullptr)
            quadlets->networks[file.valueOr("Network", "NetworkName", "systemd-" + file.unit())] = {
                .isInternal = file.valueOr("Network", "Internal", "false") == "true",
                .subnet = file.valueOr("Network", "Subnet", ""),
                .isHostLocal = driver == "bridge"};
    }
    std::vector<Quadlets> out;
    out.reserve(byMachine.size());
    for (auto& [machine, quadlets] : byMachine)
        out.push_back(std::move(quadlets));
    return out;
}

} // namespace halab::deploy::systemd
