#include "convert/deployment_patch.h"

#include "base/append_unique.h"
#include "base/edit/line_diff.h"
#include "base/i18n.h"
#include "base/text.h"
#include "cluster/nodes/names.h"
#include "convert/cluster_nodes.h"
#include "convert/design_deployment.h"
#include "convert/selection.h"
#include "deploy/editing/source_edits.h"
#include "deploy/sources/rendering.h"
#include "lint/deployment_view.h"
#include "lint/server_facts.h"
#include "lint/sockets.h"

#include <algorithm>

namespace halab::convert {

namespace {

bool isServerNode(const lab::NodeSpec& node)
{
    return node.kind == lab::NodeKind::Prometheus || node.kind == lab::NodeKind::Alertmanager;
}

/// Returns the elements of `all` that `except` lacks.
std::vector<std::string> elementsNotIn(std::vector<std::string> all, const std::vector<std::string>& except)
{
    std::erase_if(all, [&](const std::string& element) { return std::ranges::contains(except, element); });
    return all;
}

class PatchMaker {
public:
    PatchMaker(const deploy::DeploymentInput& input, deploy::Deployment deployment, ClusterNodes opened)
        : m_input(input)
        , m_selected(withDeployment(input, std::move(deployment)))
        , m_view(m_selected)
        , m_opened(std::move(opened))
        , m_texts(input.files)
    {
    }

    DeploymentPatch run(const lab::ClusterDesign& design)
    {
        std::vector<NodeEdit> edits;
        for (const lab::NodeSpec& node : design.nodes)
            if (auto found = findEdit(node))
                edits.push_back(*found);
        for (const lab::NodeSpec& node : m_opened.nodes)
            if (isServerNode(node) && serverOf(node) &&
                !std::ranges::contains(design.nodes, node.name, &lab::NodeSpec::name))
                omit(I18n::tr("%1 was removed. A patch does not remove servers."), {node.name});
        patchFlags(edits);
        patchFiles(edits);
        for (const auto& [name, text] : m_texts)
            if (text != m_input.files.at(name))
                m_patch.files[name] = text;
        return std::move(m_patch);
    }

private:
    /// A server of the deployment, with its node as it was opened and as it is now.
    struct NodeEdit {
        const deploy::DeployedServer* server;
        const lab::NodeSpec *opened, *current;
    };

    static deploy::DeploymentInput withDeployment(deploy::DeploymentInput input, deploy::Deployment deployment)
    {
        input.deployment = std::move(deployment);
        return input;
    }

    void omit(const std::string& pattern, std::initializer_list<std::string_view> values)
    {
        appendUnique(m_patch.omissions, formatText(pattern, values));
    }

    const deploy::DeployedServer* serverOf(const lab::NodeSpec& node) const
    {
        const auto name = m_opened.serverNameByNode.find(node.name);
        return name == m_opened.serverNameByNode.end() ? nullptr : m_selected.deployment.server(name->second);
    }

    std::optional<NodeEdit> findEdit(const lab::NodeSpec& node)
    {
        const auto opened = std::ranges::find(m_opened.nodes, node.name, &lab::NodeSpec::name);
        if (opened == m_opened.nodes.end()) {
            omit(I18n::tr("%1 is new. A patch does not add nodes, but an export does."), {node.name});
            return std::nullopt;
        }
        if (!isServerNode(node))
            return std::nullopt;
        if (node.machine != opened->machine)
            omit(I18n::tr("%1 was moved. A patch does not move servers, but an export does."), {node.name});
        if (const auto* server = serverOf(node))
            return NodeEdit{.server = server, .opened = &*opened, .current = &node};
        if (node.files != opened->files || !elementsNotIn(node.arguments, opened->arguments).empty())
            omit(I18n::tr("%1 is not in your files."), {node.name});
        return std::nullopt;
    }

    /// Returns an address at which `from` reaches the web or gossip port of `to` in the deployment, or std::nullopt.
    std::optional<std::string> findRealAddress(
        const deploy::DeployedServer& from, const lab::NodeSpec& to, bool isGossip) const
    {
        const deploy::DeployedServer& server = *serverOf(to);
        const auto gossip = lint::findGossipSocket(server);
        const std::uint16_t labPort = isGossip ? 9094 : to.webPort,
                            port = isGossip && gossip ? gossip->port : lint::webPortOf(server);
        std::vector<std::string> known; // The addresses that the files already use for it.
        for (const HostAlias& alias : lab::aliasesOf(to))
            if (alias.port != 0 && alias.inside == labPort)
                known.push_back(
                    Endpoint{.host = alias.name.substr(0, alias.name.find('@')), .port = alias.port}.toString());
        std::vector<std::string> hosts = server.names, candidates = known;
        hosts.insert(hosts.begin(), to.name);
        hosts.emplace_back("localhost");
        for (const std::string& host : hosts) {
            candidates.push_back(Endpoint{.host = host, .port = port}.toString());
            for (const deploy::PublishedPort& published : server.publishedPorts)
                if (published.port == port && published.hostPort != 0)
                    candidates.push_back(Endpoint{.host = host, .port = published.hostPort}.toString());
        }
        for (const std::string& candidate : candidates) {
            const auto resolved = m_view.resolveAddress(from, {.value = candidate, .location = {}}, server.kind);
            if (resolved.isKnown && resolved.servers == std::vector{&server} &&
                resolved.reach == (isGossip ? lint::AddressReach::GossipSocket : lint::AddressReach::WebSocket))
                return candidate;
        }
        return known.empty() ? std::nullopt : std::optional(known.front());
    }

    /// Replaces the lab's addresses of servers in `line`, which an edit has added.
    std::string withRealAddresses(const NodeEdit& edit, std::string line)
    {
        for (const lab::NodeSpec& node : m_opened.nodes) {
            for (const bool isGossip : {false, true}) {
                const std::string address = node.name + ":" + std::to_string(isGossip ? 9094 : node.webPort);
                const auto at = deploy::findWholeWord(line, address);
                if (at == std::string::npos || !isServerNode(node) || !serverOf(node) ||
                    (isGossip && node.kind != lab::NodeKind::Alertmanager))
                    continue;
                if (const auto real = findRealAddress(*edit.server, node, isGossip))
                    line.replace(at, address.size(), *real);
                else
                    omit(I18n::tr("Your files do not say how %1 reaches %2. Check the address %3."),
                        {edit.opened->name, node.name, address});
            }
        }
        return line;
    }

    std::string withRealAddresses(const NodeEdit& edit, const std::string& before, const std::string& after)
    {
        auto lines = splitAt(after, '\n');
        const auto old = splitAt(before, '\n');
        for (const edit::DiffHunk& hunk : edit::findHunks(lines, old)) {
            const std::string replaced =
                joined(std::vector(old.begin() + hunk.originalFrom, old.begin() + hunk.originalTo));
            for (auto line = lines.begin() + hunk.from; line != lines.begin() + hunk.to; ++line) {
                // A word that the replaced lines had is the user's own, even if it is a mistake.
                auto words = splitAt(*line, ' ');
                for (std::string& word : words)
                    if (deploy::findWholeWord(replaced, std::string(trimmed(word, "[]'\",\r"))) == std::string::npos)
                        word = withRealAddresses(edit, std::move(word));
                *line = joined(words, " ");
            }
        }
        return joined(lines, "\n");
    }

    void patchFiles(const std::vector<NodeEdit>& edits)
    {
        struct Wanted {
            const deploy::SourceDocument* document;
            std::set<std::string> texts;
        };
        std::map<std::pair<std::string, int>, Wanted> wanted; // By the file and line of the document.
        for (const NodeEdit& edit : edits) {
            for (const auto& [path, text] : edit.current->files) {
                const auto before = edit.opened->files.find(path);
                const deploy::ServerFile* file = edit.server->file(path);
                const bool isChanged = before == edit.opened->files.end() || before->second != text;
                auto merged = before == edit.opened->files.end() || !file ? std::nullopt
                    : !isChanged                                          ? std::optional(file->document.text)
                                 : deploy::transferChanges(file->document.text, before->second,
                                       withRealAddresses(edit, before->second, text));
                if (merged) {
                    const SourceLocation& location = file->document.location;
                    wanted.try_emplace({location.file, location.line}, Wanted{&file->document, {}})
                        .first->second.texts.insert(std::move(*merged));
                } else if (isChanged && file) {
                    omit(I18n::tr("HA Lab had to adapt %1 for the lab, and cannot place your changes in it. Make them "
                                  "by hand."),
                        {file->document.location.file});
                } else if (isChanged) {
                    omit(I18n::tr("%1 of %2 is new or generated, so its changes have no place in your files."),
                        {fileNameOf(path), edit.current->name});
                }
            }
        }
        for (const auto& [place, entry] : wanted) {
            const std::string& name = place.first;
            if (entry.texts == std::set{entry.document->text})
                continue;
            const auto source = m_texts.find(name);
            auto patched = source == m_texts.end() || deploy::isToolOutput(m_input, name)
                ? std::nullopt
                : deploy::replaceDocument(source->second, entry.document->text, *entry.texts.begin());
            if (entry.texts.size() > 1)
                omit(I18n::tr("Several servers share %1, but only some of them were changed."), {name});
            else if (patched)
                source->second = std::move(*patched);
            else
                omit(I18n::tr("The changed configuration is rendered from %1, which HA Lab cannot patch."), {name});
        }
    }

    /// Returns the server as the patched `texts` describe it.
    std::optional<deploy::DeployedServer> rereadServer(const edit::FileTexts& texts, const std::string& name) const
    {
        const auto selected = selectDeployment(deploy::rereadDeployment(m_input, texts));
        const auto* server = selected ? selected->deployment.server(name) : nullptr;
        return server ? std::optional(*server) : std::nullopt;
    }

    /// Adds or removes a flag, and checks the result by reading the files again.
    bool patchFlag(const NodeEdit& edit, const std::string& argument, bool isWanted)
    {
        const auto server = rereadServer(m_texts, edit.server->name);
        if (!server || hasArgument(*server, argument) == isWanted) // A replica's edit may have changed the same line.
            return server.has_value();
        auto texts = m_texts;
        if (!(isWanted ? addArgument(texts, *server, argument) : removeArgument(texts, *server, argument)))
            return false;
        const auto patched = rereadServer(texts, edit.server->name);
        if (!patched || hasArgument(*patched, argument) != isWanted)
            return false;
        m_texts = std::move(texts);
        return true;
    }

    void patchFlags(const std::vector<NodeEdit>& edits)
    {
        for (const NodeEdit& edit : edits) {
            const std::string& node = edit.current->name;
            auto removed = elementsNotIn(edit.opened->arguments, edit.current->arguments);
            for (const std::string& added : elementsNotIn(edit.current->arguments, edit.opened->arguments)) {
                const std::string argument = withRealAddresses(edit, added);
                if (argument.starts_with("--like="))
                    omit(I18n::tr("%1 has another release now. Change its image or package yourself."), {node});
                else if (std::erase(removed, argument) == 0 && !patchFlag(edit, argument, true))
                    omit(I18n::tr("HA Lab finds no place for a flag of %1. Add it yourself: %2"), {node, argument});
            }
            for (const std::string& argument : removed)
                if (!argument.starts_with("--like=") && !patchFlag(edit, argument, false))
                    omit(I18n::tr("HA Lab cannot remove a flag of %1. Remove it yourself: %2"), {node, argument});
        }
    }

    const deploy::DeploymentInput& m_input;
    deploy::DeploymentInput m_selected; ///< `m_input` with only the deployment that was opened.
    lint::DeploymentView m_view;
    ClusterNodes m_opened;
    edit::FileTexts m_texts;
    DeploymentPatch m_patch;
};

} // namespace

Result<DeploymentPatch> makeDeploymentPatch(const deploy::DeploymentInput& input, const lab::ClusterDesign& design)
{
    auto selected = selectDeployment(input);
    HALAB_TRY(selected);
    auto opened = makeNodesWithoutRejectedSettings(selected->deployment);
    HALAB_TRY(opened);
    // The design has been through lab.yaml, which writes flags in its own way.
    auto loaded = loadLabFromFiles(toLabFolder(*opened, "opened").files);
    HALAB_TRY(loaded);
    opened->nodes = std::move(loaded->nodes);
    return PatchMaker(input, std::move(selected->deployment), std::move(*opened)).run(design);
}

} // namespace halab::convert
