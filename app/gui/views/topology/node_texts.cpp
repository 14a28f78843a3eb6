#include "gui/views/topology/node_texts.h"

#include "cluster/picture/figures.h"
#include "common/lab_time.h"
#include "gui/kit/theme/text_width.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"

#include <QCoreApplication>
#include <QFontMetricsF>

#include <algorithm>
#include <cmath>
#include <map>

namespace halab::app {

namespace {

struct CardText {
    Q_DECLARE_TR_FUNCTIONS(CardText)
};

QString clusterPositionText(const lab::NodeView& node)
{
    if (node.members == 1 && node.membersExpected > 1) // the only member is the node itself
        return CardText::tr("sees no peer · position %1").arg(node.position);
    if (node.members < node.membersExpected)
        return CardText::tr("%1 of %2 members · position %3")
            .arg(node.members)
            .arg(node.membersExpected)
            .arg(node.position);
    if (node.position == 0)
        return CardText::tr("position 0 · sends first");
    const bool isWholeSeconds = node.peerWaitSeconds == std::floor(node.peerWaitSeconds) && node.peerWaitSeconds < 60;
    const auto peerWaitText =
        isWholeSeconds ? CardText::tr("%1 s").arg(node.peerWaitSeconds) : spanText(node.peerWaitSeconds);
    return node.peerWaitSeconds > 0 ? CardText::tr("position %1 · waits %2").arg(node.position).arg(peerWaitText)
                                    : CardText::tr("position %1").arg(node.position);
}

QString nodeRoleText(const lab::NodeView& node)
{
    const bool isRunning = node.state == lab::NodeState::Running;
    if (isRunning && !node.standsInFor.empty())
        return sanitizeLine(node.standsInFor);
    if (isRunning && node.kind == lab::NodeKind::Alertmanager && node.position >= 0 && node.membersExpected != 1)
        return clusterPositionText(node);
    const auto state = sanitizeText(node.stateText);
    return node.state == lab::NodeState::Settling ? QString(state).replace(QStringLiteral(", "), QStringLiteral(" · "))
                                                  : state.section(u',', 0, 0);
}

/// Returns the short text "sent N" for a status badge that counts sent notifications, or an empty string for any other
/// badge. The badge's colour already shows that it is about notifications.
QString shortPillText(const lab::NodeView& node)
{
    const bool isSender = node.kind == lab::NodeKind::Alertmanager && node.badgeKind == "notification";
    return isSender && node.notificationsSent > 0 ? CardText::tr("sent %1", "notifications").arg(node.notificationsSent)
                                                  : QString();
}

/// Returns the index of the separator before the last clause, or -1 if there is only one clause.
qsizetype lastClauseSeparator(const QString& text)
{
    return std::max(text.lastIndexOf(u','), text.lastIndexOf(QStringLiteral(" · ")));
}

QFont fittingFont(QFont font, const QString& text, qreal width)
{
    constexpr qreal scaleMin = 0.8, step = 0.04; // font sizes are whole pixels, so one step may not reduce the width
    const qreal originalSize = font.pointSizeF();
    for (qreal scale = 1 - step; scale >= scaleMin && cachedTextWidth(font, text) > width; scale -= step)
        font.setPointSizeF(originalSize * scale);
    return font;
}

} // namespace

QString cardTagsText(const lab::NodeView& node)
{
    if (node.standsInFor.empty())
        return sanitizeLine(lab::picture::nodeTagsText(node));
    lab::NodeView plain = node;
    plain.standsInFor.clear();
    plain.routeText.clear();
    return cardTagsText(plain);
}

CardTexts cardTexts(const lab::NodeView& node)
{
    CardTexts out{.role = nodeRoleText(node),
        .pill = sanitizeText(node.badge),
        .pillColorName = QString::fromStdString(node.badgeKind)};
    out.shortPill = shortPillText(node);
    if (!out.pill.isEmpty() || node.state != lab::NodeState::Running || node.isGuest || node.isPlanOnly)
        return out;
    if (node.kind == lab::NodeKind::Prometheus || node.kind == lab::NodeKind::Alertmanager)
        out.pill = CardText::tr("no alerts");
    else if (node.kind == lab::NodeKind::Receiver && node.standsInFor.empty()) // else the line shows its destination

        out.pill = node.notificationsSent > 0 ? CardText::tr("nothing new") : CardText::tr("nothing received");
    return out;
}

FittedText fittedText(const QString& fullText, const QFont& font, qreal width)
{
    FittedText out{.text = fullText, .font = fittingFont(font, fullText, width)};
    for (auto end = lastClauseSeparator(fullText); end > 0 && cachedTextWidth(out.font, out.text) > width;
         end = lastClauseSeparator(out.text)) {
        out.text.truncate(end);
        out.font = fittingFont(font, out.text, width);
    }
    out.text = elidedText(out.text, out.font, Qt::ElideRight, width);
    return out;
}

FittedText fittedRole(const lab::NodeView& node, const QFont& font, qreal width)
{
    static const std::map<lab::NodeState, const char*> briefTexts{
        {lab::NodeState::Stopped, QT_TRANSLATE_NOOP("CardText", "stopped")},
        {lab::NodeState::Killed, QT_TRANSLATE_NOOP("CardText", "killed")},
        {lab::NodeState::Paused, QT_TRANSLATE_NOOP("CardText", "paused")},
        {lab::NodeState::Failed, QT_TRANSLATE_NOOP("CardText", "did not start")}};
    const auto fitted = fittedText(nodeRoleText(node), font, width);
    const auto brief = briefTexts.find(node.state);
    return brief != briefTexts.end() && fitted.text.endsWith(u'…')
        ? fittedText(CardText::tr(brief->second), font, width)
        : fitted;
}

FittedText fittedPill(const CardTexts& texts, const QFont& font, qreal width)
{
    const auto fitted = fittedText(texts.pill, font, width);
    return fitted.text == texts.pill || texts.shortPill.isEmpty() ? fitted : fittedText(texts.shortPill, font, width);
}

FittedText fittedClauses(const QString& fullText, const QFont& font, qreal width)
{
    if (!fullText.contains(u'\n') && cachedTextWidth(font, fullText) <= width)
        return {.text = fullText, .font = font};
    const QFontMetricsF metrics(font);
    const auto fitsOnOneLine = [&](const QString& text) {
        const auto bounds = metrics.boundingRect({0, 0, width, 1e6}, Qt::TextWordWrap, text);
        return bounds.width() <= width + 1 && qRound(bounds.height() / metrics.height()) <= 1;
    };
    auto text = fullText;
    while (!fitsOnOneLine(text) && lastClauseSeparator(text) > 0)
        text.truncate(lastClauseSeparator(text));
    if (fitsOnOneLine(text))
        return {.text = text, .font = font};
    return fittedText(text, font, width);
}

FittedText fittedName(const QString& name, const QFont& font, qreal width)
{
    const auto fitting = fittingFont(font, name, width);
    return {.text = elidedText(name, fitting, Qt::ElideMiddle, width), .font = fitting};
}

QColor highlightColorOf(const NodeMark& mark)
{
    const auto& colors = Theme::instance().colors();
    constexpr double tintMax = 0.24;
    return Theme::mix(colors.gossip, colors.panel, tintMax * mark.strength);
}

} // namespace halab::app
