// Saves the student's configuration edits and restores them in another run of the same lab.

#include "common/drafts/cluster_record.h"
#include "gui/inspector/configuration/configuration_page.h"
#include "gui/inspector/configuration/flag_list.h"
#include "gui/session/lab_access.h"

#include <QCborArray>
#include <QCborMap>

#include <memory>

namespace halab::app {

namespace {

/// CBOR keys of a node's saved edits.
constexpr QLatin1String sentFilesKey = cluster_record::sentFilesField, isLoadedKey = cluster_record::isLoadedField,
                        unsentFilesKey{"typed"}, flagsKey{"flags"};

QCborArray flagsToCbor(const QList<FlagText>& flagList)
{
    QCborArray list;
    for (const auto& flag : flagList)
        list << QCborArray{flag.name, flag.value, flag.error};
    return list;
}

QList<FlagText> flagsFromCbor(const QCborArray& list)
{
    QList<FlagText> flagList;
    for (const QCborValue flag : list)
        flagList << FlagText{flag[0].toString(), flag[1].toString(), flag[2].toString()};
    return flagList;
}

void restoreDraftFiles(NodeConfigDraft& draft, const QCborMap& files)
{
    for (const auto& path : files.keys())
        draft.setFileText(path.toString(), files.value(path).toString());
}

} // namespace

QCborMap ConfigurationPage::saveEdits(const QMap<QString, lab::NodeSettings>& current) const
{
    auto nodes = m_nodeStates;
    for (auto node = current.begin(); node != current.end(); ++node)
        nodes[node.key()].draft.syncWithNode(*node);
    QCborMap editsByNode;
    for (auto nodeState = nodes.cbegin(); nodeState != nodes.cend(); ++nodeState) {
        const auto& draft = nodeState->draft;
        const bool hasSent = !current.isEmpty() || draft.hasCommits();
        if (!hasSent && !draft.hasUnsentFiles() && !draft.hasUnsentFlags())
            continue;
        QCborMap sentFiles, unsentFiles;
        for (const auto& file : draft.files()) {
            if (hasSent)
                sentFiles.insert(file.path, file.mounted);
            if (file.edited != file.mounted)
                unsentFiles.insert(file.path, file.edited);
        }
        QCborMap node{{sentFilesKey, sentFiles}, {unsentFilesKey, unsentFiles}, {isLoadedKey, !nodeState->needsReload}};
        if ((hasSent && current.isEmpty()) || draft.hasUnsentFlags())
            node.insert(flagsKey, flagsToCbor(draft.flags()));
        editsByNode.insert(nodeState.key(), node);
    }
    return editsByNode;
}

void ConfigurationPage::restoreEdits(const QCborMap& savedEdits, const std::function<void(const RestoreResult&)>& done)
{
    const auto snapshot = m_controller.snapshot();
    const auto result = std::make_shared<RestoreResult>();
    if (!snapshot || snapshot->nodes.empty())
        return done(*result);
    for (const auto& node : snapshot->nodes) {
        const auto name = QString::fromStdString(node.name);
        const auto onSettings = [=, this, isLast = &node == &snapshot->nodes.back()](
                                    const lab::NodeSettings& settings) {
            if (savedEdits.contains(name))
                restoreNodeEdits(node, settings, savedEdits.value(name).toMap(), *result);
            if (isLast) // Responses arrive in request order.
                done(*result);
        };
        m_controller.settings(name, this, onSettings);
    }
}

/// Restores the saved edits of one node and records the outcome in `result`. Never restarts the node to apply flags,
/// because exercises check when and in which order the student restarts nodes.
void ConfigurationPage::restoreNodeEdits(
    const lab::NodeView& node, const lab::NodeSettings& settings, const QCborMap& savedEdits, RestoreResult& result)
{
    const auto name = QString::fromStdString(node.name);
    auto& draft = m_nodeStates[name].draft;
    draft.syncWithNode(settings);
    restoreDraftFiles(draft, savedEdits.value(sentFilesKey).toMap());
    auto commands = draft.commit(node.name, false);
    const bool isSent = !commands.empty();
    const bool canLoad = node.state == lab::NodeState::Running || node.state == lab::NodeState::Settling;
    const bool isLoaded = isSent && canLoad && savedEdits.value(isLoadedKey).toBool();
    if (isLoaded)
        commands.push_back({.fault = "reload", .node = node.name, .otherNode = {}});
    perform(commands);
    restoreDraftFiles(draft, savedEdits.value(unsentFilesKey).toMap());
    if (savedEdits.contains(flagsKey))
        draft.setFlags(flagsFromCbor(savedEdits.value(flagsKey).toArray()));
    const bool isPending = isSent != isLoaded || draft.hasUnsentFiles() || draft.hasUnsentFlags();
    if (isPending || isLoaded)
        (isPending ? result.pending : result.loaded) << name;
    if (node.name == m_node.name)
        showDraft();
}

} // namespace halab::app
