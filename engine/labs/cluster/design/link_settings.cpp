#include "cluster/design/link_settings.h"

#include "base/i18n.h"
#include "base/yaml_access.h"
#include "cluster/nodes/kinds.h"

namespace halab::lab {

std::vector<std::string> flagValuesOf(const NodeSpec& node, std::string_view flag)
{
    const std::string prefix = "--" + std::string(flag) + "=";
    std::vector<std::string> out;
    for (const std::string& argument : node.arguments)
        if (argument.starts_with(prefix))
            out.push_back(argument.substr(prefix.size()));
    return out;
}

void setFlagValues(NodeSpec& node, std::string_view flag, std::vector<std::string> values)
{
    node.arguments = withFlags(std::move(node.arguments), {{std::string(flag), std::move(values)}});
}

bool hasGossipDisabled(const NodeSpec& member)
{
    const auto listen = flagValuesOf(member, "cluster.listen-address");
    return !listen.empty() && listen.back().empty();
}

std::string webAddressOf(const NodeSpec& node) { return node.name + ":" + std::to_string(node.webPort); }

std::string mainConfigPathOf(const NodeSpec& node)
{
    const auto paths = flagValuesOf(node, "config.file");
    return !paths.empty() && node.files.contains(paths.back()) ? paths.back() : std::string();
}

Result<yaml::Node> loadMainConfig(const NodeSpec& node)
{
    const auto path = mainConfigPathOf(node);
    if (path.empty())
        return fail(ErrorKind::NotFound, formatText(I18n::tr("%1 has no configuration file."), {node.name}));
    return yaml::load(node.files.at(path), path, yaml::Dialect::GoV2);
}

std::vector<deploy::ScrapeJob> readJobsOf(const NodeSpec& prometheus)
{
    return deploy::readJobs(loadMainConfig(prometheus).value_or(yaml::Node()));
}

deploy::AlertmanagerSetup readRoutesOf(const NodeSpec& alertmanager)
{
    return deploy::readRoutes(loadMainConfig(alertmanager).value_or(yaml::Node()));
}

void forEachTargetList(const edit::YamlEditor& file, const TargetListVisitor& visit)
{
    using edit::operator/;
    for (const auto& section : {edit::YamlPath{"alerting", "alertmanagers"}, edit::YamlPath{"scrape_configs"}}) {
        for (std::size_t i = 0; i < itemsOf(file.at(section)).size(); ++i) {
            const auto groups = section / i / "static_configs";
            for (std::size_t k = 0; k < itemsOf(file.at(groups)).size(); ++k)
                if (file.at(groups / k / "targets"))
                    visit(section / i, groups / k / "targets");
        }
    }
}

Status appendListItem(edit::YamlEditor& file, const edit::YamlPath& list, const std::string& block)
{
    if (const auto* existing = file.at(list)) {
        // An empty `[]` is replaced, because a mapping in a flow list is hard to read and to remove.
        const bool isEmptyFlowList = existing->kind == yaml::Node::Kind::Sequence && existing->items.empty();
        if (!isEmptyFlowList || !block.contains(": ") || !file.removeMember(list))
            return file.addItem(list, block, {});
    }
    HALAB_TRY(file.removeMember(list));
    return file.addMembers(edit::YamlPath(list.begin(), list.end() - 1), list.back() + ":\n" + block, {});
}

Status removeListItem(edit::YamlEditor& file, const edit::YamlPath& list, std::size_t index)
{
    using edit::operator/;
    auto removed = file.removeItem(list / index, {});
    const auto* items = file.at(list);
    return removed || !items || items->items.size() != 1 ? removed : file.set(list, "[]", {});
}

} // namespace halab::lab
