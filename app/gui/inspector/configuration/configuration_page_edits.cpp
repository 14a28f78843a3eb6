// Saves the student's configuration edits and restores them in another run of the same lab.

#include "gui/inspector/configuration/configuration_page.h"
#include "gui/inspector/configuration/flag_list.h"
#include "gui/session/lab_access.h"

#include <QCborArray>
#include <QCborMap>

#include <memory>

namespace halab::app {

namespace kept_edits {

/// CBOR keys of a node's saved edits.
constexpr QLatin1String sent{"sent"}, typed{"typed"}, flags{"flags"}, isLoaded{"isLoaded"};

QCborArray listOf(const QList<FlagText>& all)
{
    QCborArray list;
    for (const auto& flag : all)
        list << QCborArray{flag.name, flag.value, flag.refusal};
    return list;
}

QList<FlagText> flagsIn(const QCborArray& list)
{
    QList<FlagText> all;
    for (const QCborValue flag : list)
        all << FlagText{flag[0].toString(), flag[1].toString(), flag[2].toString()};
    return all;
}

void write(Draft& draft, const QCborMap& files)
{
    for (const auto& path : files.keys())
        draft.write(path.toString(), files.value(path).toString());
}

} // namespace kept_edits

QCborMap ConfigurationPage::edits(const QMap<QString, lab::NodeSettings>& current) const
{
    auto nodes = m_kept;
    for (auto node = current.begin(); node != current.end(); ++node)
        nodes[node.key()].draft.take(*node);
    QCborMap all;
    for (auto kept = nodes.cbegin(); kept != nodes.cend(); ++kept) {
        const auto& draft = kept->draft;
        const bool hasSent = !current.isEmpty() || draft.canUndo();
        if (!hasSent && !draft.hasUnsentFiles() && !draft.hasUnsentFlags())
            continue;
        QCborMap sent, typed;
        for (const auto& file : draft.files()) {
            if (hasSent)
                sent.insert(file.path, file.mounted);
            if (file.written != file.mounted)
                typed.insert(file.path, file.written);
        }
        QCborMap node{
            {kept_edits::sent, sent}, {kept_edits::typed, typed}, {kept_edits::isLoaded, !kept->isFileUnread}};
        if ((hasSent && current.isEmpty()) || draft.hasUnsentFlags())
            node.insert(kept_edits::flags, kept_edits::listOf(draft.flags()));
        all.insert(kept.key(), node);
    }
    return all;
}

void ConfigurationPage::bringBack(const QCborMap& edits, const std::function<void(const BroughtBack&)>& done)
{
    const auto snapshot = m_controller.snapshot();
    const auto brought = std::make_shared<BroughtBack>();
    if (!snapshot || snapshot->nodes.empty())
        return done(*brought);
    for (const auto& node : snapshot->nodes) {
        const auto name = QString::fromStdString(node.name);
        const auto take = [=, this, isLast = &node == &snapshot->nodes.back()](const lab::NodeSettings& settings) {
            if (edits.contains(name))
                bringBackTo(node, settings, edits.value(name).toMap(), *brought);
            if (isLast) // Responses arrive in request order.
                done(*brought);
        };
        m_controller.settings(name, this, take);
    }
}

/// Never restarts the node to apply flags: exercises check when and in which order the student does that.
void ConfigurationPage::bringBackTo(
    const lab::NodeView& node, const lab::NodeSettings& settings, const QCborMap& edits, BroughtBack& brought)
{
    const auto name = QString::fromStdString(node.name);
    auto& draft = m_kept[name].draft;
    draft.take(settings);
    kept_edits::write(draft, edits.value(kept_edits::sent).toMap());
    auto commands = draft.send(node.name, false);
    const bool isSent = !commands.empty();
    const bool canLoad = node.state == lab::NodeState::Running || node.state == lab::NodeState::Settling;
    const bool isLoaded = isSent && canLoad && edits.value(kept_edits::isLoaded).toBool();
    if (isLoaded)
        commands.push_back({.fault = "reload", .node = node.name, .other = {}});
    perform(commands);
    kept_edits::write(draft, edits.value(kept_edits::typed).toMap());
    if (edits.contains(kept_edits::flags))
        draft.writeFlags(kept_edits::flagsIn(edits.value(kept_edits::flags).toArray()));
    const bool waits = isSent != isLoaded || draft.hasUnsentFiles() || draft.hasUnsentFlags();
    if (waits || isLoaded)
        (waits ? brought.waiting : brought.loaded) << name;
    if (node.name != m_node.name)
        return;
    showFile();
    m_flags->show(draft);
    showState();
}

} // namespace halab::app
