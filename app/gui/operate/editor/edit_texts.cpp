#include "gui/operate/editor/edit_texts.h"

#include "base/i18n.h"
#include "base/text.h"
#include "cluster/design/cluster_design.h"
#include "cluster/design/mocks.h"
#include "cluster/nodes/faults.h"
#include "cluster/nodes/kinds.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/operate/cluster/kind_label.h"

#include <QCoreApplication>

#include <algorithm>

namespace halab::app {

namespace {

struct EditText {
    Q_DECLARE_TR_FUNCTIONS(EditText)
};

QString describeLinkEdit(const lab::DesignEdit& edit, const lab::DesignLink& link)
{
    if (edit.verb == lab::DesignEdit::link)
        return EditText::tr("Add the link “%1”").arg(describeDesignLink(link));
    return link.layer == lab::LinkLayer::Gossip ? EditText::tr("Take %1 out of the gossip").arg(sanitizeLine(link.to))
                                                : EditText::tr("Delete the link “%1”").arg(describeDesignLink(link));
}

QString describePartEdit(const lab::DesignEdit& edit, const lab::DesignPart& part)
{
    if (edit.verb == lab::DesignEdit::removePart)
        return EditText::tr("Remove %1").arg(sanitizeLine(part.name));
    if (!part.name.empty())
        return EditText::tr("Change the settings of %1").arg(sanitizeLine(part.name));
    if (part.kind == lab::PartKind::Inhibition)
        return EditText::tr("Add an inhibition");
    const auto name = edit.values.find(edit.values.contains(lab::nameField) ? lab::nameField : lab::presetField);
    return EditText::tr("Add %1").arg(name == edit.values.end() ? QString() : sanitizeLine(name->second));
}

QString describeCommand(const lab::LabCommand& command)
{
    const auto node = sanitizeLine(command.node), file = sanitizeLine(fileNameOf(command.file));
    if (lab::changesConfiguration(command))
        return file.isEmpty() ? EditText::tr("Change the flags of %1").arg(node)
                              : EditText::tr("Change %1 of %2").arg(file, node);
    const auto subject =
        command.machineOrZone + command.node + (command.otherNode.empty() ? "" : " – " + command.otherNode);
    return QStringLiteral("%1 (%2)").arg(
        sanitizeLine(I18n::tr(lab::faultNamed(command.fault)->label.data())), sanitizeLine(subject));
}

} // namespace

QString describeDesignAction(const std::optional<lab::DesignAction>& action)
{
    if (!action)
        return {};
    const auto* edit = std::get_if<lab::DesignEdit>(&*action);
    return edit ? describeDesignEdit(*edit) : describeCommand(std::get<lab::LabCommand>(*action));
}

QString describeDesignPart(const lab::DesignPart& part)
{
    QString name = sanitizeLine(part.name);
    switch (part.kind) {
    case lab::PartKind::Machine:
        return name.isEmpty() ? EditText::tr("New machine") : name;
    case lab::PartKind::Targets:
        return name.isEmpty() ? EditText::tr("New targets") : EditText::tr("Job: %1").arg(name);
    case lab::PartKind::Receiver:
        return name.isEmpty() ? EditText::tr("New receiver") : EditText::tr("Receiver: %1").arg(name);
    case lab::PartKind::Rule:
        return name.isEmpty() ? EditText::tr("New rule") : EditText::tr("Rule: %1").arg(name);
    case lab::PartKind::Probe:
        return name.isEmpty() ? EditText::tr("New probe") : EditText::tr("Probe: %1").arg(name);
    case lab::PartKind::Inhibition:
        return name.isEmpty() ? EditText::tr("New inhibition") : EditText::tr("Inhibition: %1").arg(name);
    case lab::PartKind::Server:
        break;
    }
    return name;
}

QString describeDesignLink(const lab::DesignLink& link)
{
    const auto from = sanitizeLine(link.from), to = sanitizeLine(link.to);
    switch (link.layer) {
    case lab::LinkLayer::Scrape:
        return EditText::tr("%1 scrapes %2").arg(from, to);
    case lab::LinkLayer::Alert:
        return EditText::tr("%1 sends alerts to %2").arg(from, to);
    case lab::LinkLayer::Gossip:
        return EditText::tr("%1 gossips with %2").arg(from, to);
    case lab::LinkLayer::Notification:
        return EditText::tr("%1 notifies %2").arg(from, to);
    case lab::LinkLayer::Write:
        return EditText::tr("%1 writes its samples to %2").arg(from, to);
    }
    return {};
}

QString describeDesignEdit(const lab::DesignEdit& edit)
{
    using lab::DesignEdit;
    if (const auto link = lab::linkOfEdit(edit))
        return describeLinkEdit(edit, *link);
    if (const auto part = lab::partOfEdit(edit))
        return describePartEdit(edit, *part);
    const auto name = sanitizeLine(edit.name + (edit.others.empty() ? "" : ", " + joined(edit.others))),
               to = sanitizeLine(edit.to);
    if (const auto* kind = lab::kindNamed(edit.name);
        kind && (edit.verb == DesignEdit::addNode || edit.verb == DesignEdit::addLinkedNode))
        return EditText::tr("Add a node: %1").arg(nodeKindLabel(kind->kind));
    if (edit.verb == DesignEdit::move)
        return to.isEmpty() ? EditText::tr("Let %1 stand by itself").arg(name)
                            : EditText::tr("Move %1 to %2").arg(name, to);
    if (edit.verb == DesignEdit::rename)
        return name.isEmpty() ? EditText::tr("Rename the cluster to %1").arg(to)
                              : EditText::tr("Rename %1 to %2").arg(name, to);
    if (edit.verb == DesignEdit::remove)
        return EditText::tr("Remove %1").arg(name);
    if (edit.verb == DesignEdit::restore)
        return EditText::tr("Add %1").arg(name);
    if (edit.verb == DesignEdit::replicate)
        return EditText::tr("Add a replica of %1").arg(name);
    if (edit.verb == DesignEdit::moveRoute)
        return EditText::tr("Move route %1 to place %2").arg(name, to);
    if (edit.verb == DesignEdit::swap)
        return EditText::tr("Swap %1 and %2").arg(name, to);
    if (edit.verb == DesignEdit::spread)
        return EditText::tr("Move a replica away from %1").arg(name);
    return edit.verb == DesignEdit::addZone ? EditText::tr("Add a zone") : EditText::tr("Add a machine");
}

QString describeFurtherRemovals(const lab::DesignState& state, const lab::DesignEdit& edit)
{
    constexpr qsizetype namesMax = 8;
    const auto deleted = edit.verb == lab::DesignEdit::unlink ? lab::linkOfEdit(edit) : std::nullopt;
    const bool removesNode = edit.verb == lab::DesignEdit::remove &&
        std::ranges::contains(state.design.nodes, edit.name, &lab::NodeSpec::name);
    auto after = state.design;
    if ((!deleted && !removesNode) || !lab::applyDesignEdit(after, edit))
        return {};
    QStringList names;
    using enum lab::PartKind;
    for (const auto kind : {Targets, Rule, Receiver, Inhibition})
        for (const auto left = lab::listDesignParts(after, kind);
             const std::string& name : lab::listDesignParts(state.design, kind))
            if (!std::ranges::contains(left, name))
                names << describeDesignPart({.kind = kind, .name = name});
    const auto linksLeft = lab::listDesignLinks(lab::withMocks(after.nodes, after.site));
    for (const lab::DesignLink& link : deleted ? lab::listDesignLinks(state.nodes) : std::vector<lab::DesignLink>())
        if (!std::ranges::contains(linksLeft, link) &&
            !(link.layer == deleted->layer && link.touches(deleted->from) && link.touches(deleted->to)))
            names << describeDesignLink(link);
    if (names.size() > namesMax)
        names = names.first(namesMax) << QStringLiteral("…");
    return names.isEmpty() ? QString() : EditText::tr("This also removes:\n%1").arg(names.join(u'\n'));
}

QString nextStepAfterEdit(const lab::DesignEdit& edit, const QString& result, const std::vector<lab::NodeSpec>& nodes)
{
    using lab::DesignEdit;
    if (edit.verb == DesignEdit::addMachine || edit.verb == DesignEdit::addZone)
        return EditText::tr("Drag a card into %1 to move its node there.").arg(sanitizeLine(result));
    const auto touchesResult = [&](const lab::DesignLink& link) { return link.touches(result.toStdString()); };
    const auto* kind = lab::kindNamed(edit.name);
    const bool isLinkedLater =
        kind && (kind->kind == lab::NodeKind::Prometheus || kind->kind == lab::NodeKind::Alertmanager);
    if ((edit.verb == DesignEdit::addNode || edit.verb == DesignEdit::replicate) && !isLinkedLater &&
        std::ranges::none_of(lab::listDesignLinks(nodes), touchesResult))
        return EditText::tr("%1 has no links yet. Drag from the dot on its card to another card.")
            .arg(sanitizeLine(result));
    return {};
}

} // namespace halab::app
