#include "gui/teach/present/projector_content.h"

#include "cluster/picture/columns.h"
#include "gui/inspector/configuration/line_difference.h"
#include "gui/kit/widgets/text/display_text.h"

#include <QCoreApplication>

#include <algorithm>

namespace halab::app {

namespace {

constexpr int diffContextLines = 1; ///< Identical lines shown before and after each difference.

struct PairText {
    Q_DECLARE_TR_FUNCTIONS(ProjectorContent)
};

QString settingsText(const lab::NodeSettings& settings)
{
    QStringList lines;
    for (const auto& flag : settings.flags)
        lines << sanitizeLine(flag);
    for (const auto& file : settings.files) {
        lines << QString() << QStringLiteral("# ") + sanitizeLine(file.path);
        for (const auto& line : QString::fromStdString(file.text).split(u'\n'))
            lines << sanitizeLine(line);
        while (!lines.isEmpty() && lines.last().isEmpty())
            lines.removeLast();
    }
    return lines.join(u'\n');
}

/// Aligns two texts in two columns and marks the lines that differ. A line that exists on only one side is paired with
/// an empty line.
SideBySideComparison sideBySide(const QString& left, const QString& right)
{
    const auto lines = left.split(u'\n'), others = right.split(u'\n');
    const auto difference = diffLines(left, right);
    SideBySideComparison sides;
    const auto add = [&](const QString& a, const QString& b, bool isDifferent) {
        sides.left.append({a, isDifferent});
        sides.right.append({b, isDifferent});
    };
    for (int i = 0, other = 0; i <= lines.size(); ++i) {
        QStringList replaced;
        for (const auto& removed : difference.removed)
            if (removed.afterLine == i - 1)
                replaced = removed.lines;
        int end = i;
        while (difference.changed.contains(end))
            ++end;
        for (int k = 0; k < std::max<int>(end - i, int(replaced.size())); ++k)
            add(i + k < end ? lines[i + k] : QString(), replaced.value(k), true);
        other += int(replaced.size());
        i = end;
        if (i < lines.size())
            add(lines[i], others.value(other++), false);
    }
    return sides;
}

/// Collapses the lines that are not next to a difference, and counts the differences.
SideBySideComparison collapseIdenticalLines(const SideBySideComparison& full)
{
    SideBySideComparison out;
    int skipped = 0;
    const auto flushSkipped = [&] {
        if (skipped > 0) {
            const SideBySideLine line{.text = PairText::tr("… %1 identical lines").arg(skipped)};
            out.left.append(line);
            out.right.append(line);
        }
        skipped = 0;
    };
    bool wasDifferent = false;
    for (int i = 0; i < full.left.size(); ++i) {
        const auto isNear = [&](const QList<SideBySideLine>& lines) {
            for (int k = std::max(0, i - diffContextLines);
                 k <= std::min<int>(int(lines.size()) - 1, i + diffContextLines); ++k)
                if (lines[k].isDifferent)
                    return true;
            return false;
        };
        if (full.left[i].isDifferent && !wasDifferent)
            ++out.differences;
        wasDifferent = full.left[i].isDifferent;
        if (!isNear(full.left)) {
            ++skipped;
            continue;
        }
        flushSkipped();
        out.left.append(full.left[i]);
        out.right.append(full.right[i]);
    }
    if (out.differences == 0)
        return {};
    flushSkipped();
    return out;
}

QStringList nodeStateLines(const lab::NodeView& node)
{
    QStringList lines{sanitizeText(node.stateText)};
    const auto countText = [](const char* singular, const char* plural, int count) {
        return count == 1 ? PairText::tr(singular) : PairText::tr(plural).arg(count);
    };
    if (node.kind == lab::NodeKind::Alertmanager) {
        lines << (node.position < 0 ? PairText::tr("no position in the cluster yet")
                                    : PairText::tr("position %1 in the cluster").arg(node.position));
        lines << PairText::tr("sees %1 of %2 members").arg(node.members).arg(node.membersExpected);
        lines << countText(QT_TRANSLATE_NOOP("ProjectorContent", "1 alert firing"),
            QT_TRANSLATE_NOOP("ProjectorContent", "%1 alerts firing"), node.alertsFiring);
        lines << countText(QT_TRANSLATE_NOOP("ProjectorContent", "1 active silence"),
            QT_TRANSLATE_NOOP("ProjectorContent", "%1 active silences"), node.silencesActive);
        lines << countText(QT_TRANSLATE_NOOP("ProjectorContent", "sent 1 notification"),
            QT_TRANSLATE_NOOP("ProjectorContent", "sent %1 notifications"), node.notificationsSent);
    } else if (node.kind == lab::NodeKind::Prometheus) {
        lines << countText(QT_TRANSLATE_NOOP("ProjectorContent", "1 alert pending"),
            QT_TRANSLATE_NOOP("ProjectorContent", "%1 alerts pending"), node.alertsPending);
        lines << countText(QT_TRANSLATE_NOOP("ProjectorContent", "1 alert firing"),
            QT_TRANSLATE_NOOP("ProjectorContent", "%1 alerts firing"), node.alertsFiring);
    } else if (node.kind == lab::NodeKind::Receiver) {
        lines << countText(QT_TRANSLATE_NOOP("ProjectorContent", "received 1 notification"),
            QT_TRANSLATE_NOOP("ProjectorContent", "received %1 notifications"), node.notificationsSent);
    }
    if (const auto badge = sanitizeText(node.badge); !lines.contains(badge))
        lines << badge;
    return lines;
}

} // namespace

QList<ProjectorContent> projectorContentChoices(const lab::Snapshot& snapshot)
{
    QList<ProjectorContent> choices{
        {.overview = ProjectorContent::Overview::Topology}, {.overview = ProjectorContent::Overview::Story}};
    const auto isComparable = [&](const lab::NodeView& node) {
        return !node.isGuest && node.kind != lab::NodeKind::Target && !lab::actsAsScrapeTarget(snapshot, node);
    };
    for (const bool areConfigurations : {false, true})
        for (std::size_t i = 0; i < snapshot.nodes.size(); ++i) {
            const auto& node = snapshot.nodes[i];
            const auto next = std::find_if(snapshot.nodes.begin() + std::ptrdiff_t(i) + 1, snapshot.nodes.end(),
                [&](const lab::NodeView& other) { return other.kind == node.kind && isComparable(other); });
            if (next != snapshot.nodes.end() && isComparable(node))
                choices.append({sanitizeLine(node.name), sanitizeLine(next->name), areConfigurations});
        }
    return choices;
}

QString projectorContentTitle(const ProjectorContent& content)
{
    if (content.overview != ProjectorContent::Overview::None)
        return content.overview == ProjectorContent::Overview::Topology ? PairText::tr("The topology")
                                                                        : PairText::tr("The timeline of this step");
    const auto both = PairText::tr("%1 and %2").arg(content.left, content.right);
    return content.comparesConfigurations ? PairText::tr("Configuration: %1").arg(both) : both;
}

SideBySideComparison compareNodes(const lab::NodeView& left, const lab::NodeView& right)
{
    const auto a = nodeStateLines(left), b = nodeStateLines(right);
    SideBySideComparison sides;
    for (int i = 0; i < std::max(a.size(), b.size()); ++i) {
        const bool isDifferent = a.value(i) != b.value(i);
        sides.left.append({a.value(i), isDifferent});
        sides.right.append({b.value(i), isDifferent});
        sides.differences += int(isDifferent);
    }
    return sides;
}

SideBySideComparison compareSettings(const lab::NodeSettings& left, const lab::NodeSettings& right)
{
    return collapseIdenticalLines(sideBySide(settingsText(left), settingsText(right)));
}

} // namespace halab::app
