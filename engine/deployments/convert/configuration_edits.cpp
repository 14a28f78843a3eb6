#include "convert/configuration_edits.h"

#include "base/yaml_writer.h"
#include "cluster/design/forms/yaml_settings.h"
#include "convert/server_node.h"
#include "deploy/setups.h"

#include <algorithm>
#include <memory>
#include <set>
#include <utility>

namespace halab::convert {

namespace {

/// Removes the members that a merge key has overridden. They would be duplicates in the serialized text.
void dropOverriddenMembers(yaml::Node& node)
{
    for (auto it = node.members.begin(); it != node.members.end();) {
        const auto overrides = [&](const yaml::Member& later) {
            return later.key.scalar == it->key.scalar && later.key.part != it->key.part;
        };
        dropOverriddenMembers(it->value);
        it = std::any_of(it + 1, node.members.end(), overrides) ? node.members.erase(it) : it + 1;
    }
    std::ranges::for_each(node.items, dropOverriddenMembers);
}

/// Repeats the changes between two YAML trees in the text of the first.
class YamlChangeWriter {
public:
    explicit YamlChangeWriter(edit::YamlEditor& file)
        : m_file(file)
    {
    }

    /// Returns false if a change cannot be written. Additions are skipped, so the caller must compare the result.
    bool write(const edit::YamlPath& path, const yaml::Node& before, const yaml::Node& after)
    {
        using edit::operator/;
        if (isSame(before, after))
            return true;
        if (--m_stepsLeft < 0 || m_file.at(path) == nullptr)
            return false;
        for (const yaml::Member& member : before.members) {
            const std::string& key = member.key.scalar;
            const yaml::Node* kept = after.find(key);
            if (!(kept ? writeMember(path, key, member.value, *kept)
                       : lab::removeYamlKey(m_file, path, key).has_value()))
                return false;
        }
        std::size_t next = 0, surplus = before.items.size() - std::min(before.items.size(), after.items.size());
        for (const yaml::Node& item : before.items) {
            const bool isRemoved = surplus > 0 && (next == after.items.size() || !isSame(item, after.items[next]));
            if (!(isRemoved ? lab::removeYamlItem(m_file, path / next).has_value()
                            : write(path / next, item, after.items[next])))
                return false;
            surplus -= isRemoved ? 1 : 0;
            next += isRemoved ? 0 : 1;
        }
        return true;
    }

    static bool isSame(const yaml::Node& a, const yaml::Node& b)
    {
        const auto isSameMember = [](const yaml::Member& x, const yaml::Member& y) {
            return x.key.scalar == y.key.scalar && isSame(x.value, y.value);
        };
        return a.kind == b.kind && a.text() == b.text() && std::ranges::equal(a.items, b.items, isSame) &&
            std::ranges::equal(a.members, b.members, isSameMember);
    }

private:
    bool writeMember(
        const edit::YamlPath& map, const std::string& key, const yaml::Node& before, const yaml::Node& after)
    {
        using edit::operator/;
        if (after.kind != yaml::Node::Kind::Scalar || isSame(before, after))
            return write(map / key, before, after);
        return m_file.substitute(map / key, yaml::formatFlowYaml(after)).has_value();
    }

    edit::YamlEditor& m_file;
    int m_stepsLeft = 100; ///< Limits the time, because each change parses the whole text again.
};

} // namespace

std::string formatEditedYaml(const std::string& text, const yaml::Node& edited)
{
    if (auto file = edit::YamlEditor::openVerbatim(text, {})) {
        const yaml::Node before = file->root();
        if (YamlChangeWriter(*file).write({}, before, edited) && YamlChangeWriter::isSame(file->root(), edited))
            return edit::textOf(file->lines());
    }
    return yaml::toBlockYaml(edited);
}

void setConfiguration(deploy::DeployedServer& server, deploy::SourceDocument document)
{
    const deploy::SourceValue* flag = server.flag("config.file");
    const std::string defaultPath = server.kind == deploy::ServerKind::Prometheus
        ? "/etc/prometheus/prometheus.yml"
        : "/etc/alertmanager/alertmanager.yml";
    const deploy::ServerFile* current = deploy::configurationFile(server);
    const std::string path = current != nullptr           ? current->path
        : flag != nullptr && flag->value.starts_with('/') ? flag->value
                                                          : defaultPath;
    std::erase_if(server.files, [&](const deploy::ServerFile& file) { return file.path == path; });
    server.files.push_back({.path = path, .document = std::move(document), .mountLocation = server.location});
    std::erase_if(server.flags, [](const deploy::ServerFlag& entry) { return entry.name == "config.file"; });
    server.flags.push_back({.name = "config.file", .value = {.value = path, .location = server.location}});
    server.prometheus.reset();
    server.alertmanager.reset();
}

bool canStart(const deploy::DeployedServer& server)
{
    std::set<std::string> names;
    ClusterNotes notes;
    return makeServerNode(server, names, notes).has_value();
}

void editConfiguration(deploy::DeployedServer& server, const std::function<void(yaml::Node& root)>& change)
{
    if (server.kind == deploy::ServerKind::Alertmanager && !server.operatorGeneratedFiles.empty())
        server.files = std::exchange(server.operatorGeneratedFiles, {});
    const deploy::ServerFile* file = deploy::configurationFile(server);
    if (file == nullptr || !file->document.root)
        return;
    auto root = std::make_shared<yaml::Node>(*file->document.root);
    dropOverriddenMembers(*root);
    change(*root);
    setConfiguration(server,
        {.text = formatEditedYaml(file->document.text, *root), .location = file->document.location, .root = root});
}

} // namespace halab::convert
