#include "cluster/design/link_edits.h"

#include "base/append_unique.h"
#include "base/i18n.h"
#include "base/url.h"
#include "base/yaml_access.h"
#include "cluster/design/forms/yaml_settings.h"
#include "cluster/design/link_settings.h"
#include "cluster/design/receiver_route.h"
#include "cluster/nodes/kinds.h"
#include "cluster/nodes/names.h"

#include <algorithm>

namespace halab::lab {

namespace {

using namespace edit;

/// Edits one link in a cluster. The nodes of the link must exist.
class LinkEditor {
public:
    LinkEditor(std::vector<NodeSpec>& nodes, const DesignLink& link)
        : m_nodes(nodes)
        , m_names(nodes)
        , m_layer(link.layer)
        , m_from(nodeNamed(link.from))
        , m_to(nodeNamed(link.to))
    {
    }

    Status add(const std::string& matchers)
    {
        if (m_layer == LinkLayer::Gossip) {
            addPeer(m_from, m_to);
            addPeer(m_to, m_from);
            return {};
        }
        if (const auto flag = kindOf(m_from.kind).targetFlag; !flag.empty()) {
            addFlagValue(m_from, flag, webAddressOf(m_to));
            return {};
        }
        return editConfig([&](YamlEditor& file) {
            if (m_layer == LinkLayer::Notification)
                return linkReceiver(file, m_to, matchers);
            if (m_layer == LinkLayer::Write)
                return appendListItem(
                    file, {"remote_write"}, "- url: http://" + webAddressOf(m_to) + "/api/v1/write\n");
            return addTargets(file);
        });
    }

    Status remove()
    {
        if (m_layer == LinkLayer::Gossip) {
            leaveCluster();
            return {};
        }
        if (const auto flag = kindOf(m_from.kind).targetFlag; !flag.empty()) {
            removeFlagValues(m_from, flag, m_to);
            return {};
        }
        return editConfig([&](YamlEditor& file) {
            if (m_layer == LinkLayer::Notification)
                return unlinkReceiver(file, [&](const Endpoint& endpoint) { return leadsToEnd(endpoint.toString()); });
            return m_layer == LinkLayer::Write ? removeRemoteWrites(file) : removeTargets(file);
        });
    }

    /// Returns why the link still exists after remove(), with the line of its discovery setting if there is one.
    Error explainRemainingLink() const
    {
        const auto path = mainConfigPathOf(m_from);
        const auto file = YamlEditor::openVerbatim(path.empty() ? std::string() : m_from.files.at(path), path);
        const auto* owners = file && m_layer != LinkLayer::Write ? file->at(section()) : nullptr;
        for (std::size_t i = 0; owners && i < owners->items.size(); ++i)
            for (const yaml::Member& member : owners->items[i].members)
                if (member.key.scalar.ends_with("_sd_configs") && discoversEnd(*file, section() / i))
                    return {.kind = ErrorKind::Unsupported,
                        .message = formatText(I18n::tr("This link comes from service discovery (%1), so it cannot be "
                                                       "deleted here. Change the discovery or its list of targets."),
                            {member.key.scalar}),
                        .file = path,
                        .line = member.key.line};
        return {.kind = ErrorKind::Unsupported,
            .message = I18n::tr("This link has no line of its own that HA Lab could delete. Edit the configuration."),
            .file = path,
            .line = 1};
    }

private:
    NodeSpec& nodeNamed(const std::string& name) { return *std::ranges::find(m_nodes, name, &NodeSpec::name); }

    YamlPath section() const
    {
        return m_layer == LinkLayer::Alert ? YamlPath{"alerting", "alertmanagers"} : YamlPath{"scrape_configs"};
    }

    bool leadsToEnd(const std::string& address) const
    {
        return m_names.resolve(m_from, address) == std::vector{m_to.name};
    }

    /// Returns true if the link exists when `owner` is the only job or Alertmanager entry of `file`.
    bool discoversEnd(YamlEditor file, const YamlPath& owner) const
    {
        for (std::size_t i = file.at(section())->items.size(); i-- > 0;)
            if (section() / i != owner)
                (void)file.removeItem(section() / i, {}); // a flow list stays whole, and its first entry is reported
        auto nodes = m_nodes;
        std::ranges::find(nodes, m_from.name, &NodeSpec::name)->files[mainConfigPathOf(m_from)] =
            edit::textOf(file.lines());
        return std::ranges::contains(
            listDesignLinks(nodes), DesignLink{.from = m_from.name, .to = m_to.name, .layer = m_layer});
    }

    Status editConfig(const FileEdit& change)
    {
        const auto path = mainConfigPathOf(m_from);
        const auto replicas = findNodesSharingFile(m_nodes, m_from, path);
        HALAB_TRY(editNodeConfig(m_from, change));
        for (const std::string& replica : replicas)
            nodeNamed(replica).files[path] = m_from.files.at(path);
        return {};
    }

    /// Returns true if the link's end belongs in `list`: the list has a node of the same role, or it is an empty list
    /// of Alertmanagers.
    bool isSuitableList(const yaml::Node& list)
    {
        const auto hasSameRole = [&](const std::string& name) {
            return (nodeNamed(name).kind == NodeKind::Target) == (m_to.kind == NodeKind::Target) &&
                nodeNamed(name).kind != NodeKind::Receiver;
        };
        return (m_layer == LinkLayer::Alert && list.items.empty()) ||
            std::ranges::any_of(list.items, [&](const yaml::Node& item) {
                return std::ranges::any_of(m_names.resolve(m_from, item.scalar), hasSameRole);
            });
    }

    /// Returns the real addresses of an imported mock, and otherwise the node's own address.
    std::vector<std::string> listAddressesOfEnd() const
    {
        std::vector<std::string> out;
        for (const HostAlias& alias : m_to.plays.empty() ? std::vector<HostAlias>() : aliasesOf(m_to)) {
            const auto address = Endpoint{.host = alias.name.substr(0, alias.name.find('@')), .port = alias.port};
            if (alias.port != 0 && leadsToEnd(address.toString()))
                appendUnique(out, address.toString());
        }
        return out.empty() ? std::vector{webAddressOf(m_to)} : out;
    }

    Status addTargets(YamlEditor& file)
    {
        for (const std::string& address : listAddressesOfEnd())
            HALAB_TRY(addTarget(file, address));
        return {};
    }

    Status addTarget(YamlEditor& file, const std::string& address)
    {
        const std::string item = "- " + (address.starts_with('[') ? yaml::quoteScalar(address) : address) + "\n";
        YamlPath chosen;
        forEachTargetList(file, [&](const YamlPath& owner, const YamlPath& list) {
            const auto& job = *file.at(owner);
            // Under these settings, the plain address of the new end would not be used as it is.
            const bool changesAddress = job.find("relabel_configs") || job.find("metrics_path");
            const bool isOwnEmptyJob = memberText(&job, "job_name") == m_to.name && file.at(list)->items.empty();
            if (chosen.empty() && owner.front() == section().front() && !changesAddress &&
                (isOwnEmptyJob || isSuitableList(*file.at(list))))
                chosen = list;
        });
        if (!chosen.empty())
            return file.addItem(chosen, item, {});
        const std::string targets = "static_configs:\n  - targets:\n    " + item;
        if (m_layer == LinkLayer::Alert)
            return appendListItem(file, section(), "- " + targets);
        return appendListItem(file, section(), "- job_name: " + unusedJobName(file) + "\n  " + targets);
    }

    std::string unusedJobName(const YamlEditor& file) const
    {
        const auto* jobs = file.at(section());
        const auto jobName = [](const yaml::Node& job) { return memberText(&job, "job_name"); };
        std::string name = m_to.name;
        for (int number = 2; jobs && std::ranges::contains(jobs->items, name, jobName); ++number)
            name = m_to.name + "-" + std::to_string(number);
        return yaml::quoteScalar(name);
    }

    Status removeTargets(YamlEditor& file) const
    {
        std::vector<YamlPath> lists;
        forEachTargetList(file, [&](const YamlPath& owner, const YamlPath& list) {
            if (owner.front() == section().front())
                lists.push_back(list);
        });
        for (const YamlPath& list : lists)
            for (std::size_t i = file.at(list)->items.size(); i-- > 0;)
                if (leadsToEnd(file.at(list)->items[i].scalar))
                    HALAB_TRY(file.removeItem(list / i, {}));
        return {};
    }

    Status removeRemoteWrites(YamlEditor& file) const
    {
        const YamlPath list{"remote_write"};
        for (std::size_t i = file.at(list) ? file.at(list)->items.size() : 0; i-- > 0;) {
            const auto url = parseUrl(memberText(&file.at(list)->items[i], "url"));
            if (url && leadsToEnd(Endpoint{.host = url->host, .port = url->portOrDefault()}.toString()))
                HALAB_TRY(removeListItem(file, list, i));
        }
        return {};
    }

    static void addFlagValue(NodeSpec& node, std::string_view flag, const std::string& value)
    {
        auto values = flagValuesOf(node, flag);
        appendUnique(values, value);
        setFlagValues(node, flag, values);
    }

    void removeFlagValues(NodeSpec& node, std::string_view flag, const NodeSpec& other) const
    {
        auto values = flagValuesOf(node, flag);
        std::erase_if(
            values, [&](const std::string& value) { return m_names.resolve(node, value) == std::vector{other.name}; });
        setFlagValues(node, flag, values);
    }

    static void addPeer(NodeSpec& node, const NodeSpec& peer)
    {
        if (hasGossipDisabled(node))
            setFlagValues(node, "cluster.listen-address", {});
        addFlagValue(node, clusterPeerFlag, peer.name + ":" + std::to_string(kindOf(peer.kind).secondaryPort));
    }

    void leaveCluster()
    {
        const auto isPeerOf = [&](const NodeSpec& node, const std::string& other) {
            return std::ranges::contains(
                listDesignLinks(m_nodes), DesignLink{.from = node.name, .to = other, .layer = LinkLayer::Gossip});
        };
        std::vector<NodeSpec*> remaining;
        for (NodeSpec& node : m_nodes)
            if (node.kind == NodeKind::Alertmanager && isPeerOf(node, m_to.name))
                remaining.push_back(&node);
        setFlagValues(m_to, clusterPeerFlag, {});
        for (NodeSpec* node : remaining)
            removeFlagValues(*node, clusterPeerFlag, m_to);
        for (NodeSpec* node : remaining) // they may have known each other only through the node that leaves
            if (node != &m_from && !isPeerOf(*node, m_from.name))
                addPeer(*node, m_from);
    }

    std::vector<NodeSpec>& m_nodes;
    NodeNameResolver m_names;
    LinkLayer m_layer;
    NodeSpec &m_from, &m_to;
};

} // namespace

Result<std::vector<NodeSpec>> withLinkAdded(
    std::vector<NodeSpec> nodes, const DesignLink& link, const std::string& matchers)
{
    if (!std::ranges::contains(listPossibleLinks(nodes, link.from), link))
        return fail(ErrorKind::InvalidInput,
            formatText(I18n::tr("%1 already has this link to %2, or cannot have it."), {link.from, link.to}));
    LinkEditor editor(nodes, link);
    if (std::ranges::contains(listDesignLinks(nodes), link)) // it has a wrong port
        HALAB_TRY(editor.remove());
    HALAB_TRY(editor.add(matchers));
    if (std::ranges::contains(listPossibleLinks(nodes, link.from), link))
        return fail(ErrorKind::Unsupported,
            formatText(I18n::tr("The configuration of %1 has an error. Correct it first."), {link.from}));
    return nodes;
}

Result<std::vector<NodeSpec>> withLinkRemoved(std::vector<NodeSpec> nodes, const DesignLink& link)
{
    if (!std::ranges::contains(listDesignLinks(nodes), link))
        return fail(ErrorKind::NotFound, formatText(I18n::tr("%1 has no such link to %2."), {link.from, link.to}));
    auto unchanged = nodes; // the error's line must be that of the file as it stays
    LinkEditor editor(nodes, link);
    HALAB_TRY(editor.remove());
    if (!std::ranges::contains(listDesignLinks(nodes), link))
        return nodes;
    return std::unexpected(LinkEditor(unchanged, link).explainRemainingLink());
}

} // namespace halab::lab
