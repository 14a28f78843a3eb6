#include "gui/inspector/figures/spread_figure.h"

#include "common/lab_time.h"

#include <QCoreApplication>

#include <algorithm>
#include <cmath>

namespace halab::app {

namespace {

/// Provides tr() with the translation context of this file.
struct SpreadText {
    Q_DECLARE_TR_FUNCTIONS(SpreadFigure)
};

/// Nodes that receive an update within this fraction of a gossip interval are shown as one step of the chart.
constexpr double sameStepFraction = 0.02;
/// Limit for the chart's time axis, as a multiple of the time in which gossip is expected to reach all nodes. Later
/// arrivals are not drawn.
constexpr double lateFactor = 3;
constexpr int namesInRowMax = 8; ///< The number of node names listed in one table row.

bool isGossipParticipant(const lab::NodeView& node)
{
    return node.state == lab::NodeState::Running || node.state == lab::NodeState::Settling ||
        node.state == lab::NodeState::Paused;
}

/// Lists which Alertmanagers have received a gossip update (`reached`), and which are running without it (`missing`).
struct SpreadCoverage {
    std::vector<std::string> reached, missing;
    /// The Alertmanagers that lack the gossip update although they were already up when it was created. A subset of
    /// `missing`.
    std::vector<std::string> missingSinceCreation;
    /// The Alertmanagers that started after the gossip update was created, and have since received it.
    QStringList lateJoiners;
};

SpreadCoverage computeSpreadCoverage(const GossipSpread& spread, const lab::Snapshot& snapshot, Time until)
{
    SpreadCoverage out;
    for (const auto& receipt : spread.receipts) {
        if (receipt.at > until)
            continue;
        out.reached.push_back(receipt.node);
        if (receipt.joinedLater)
            out.lateJoiners << QString::fromStdString(receipt.node);
    }
    for (const auto& node : snapshot.nodes) {
        if (node.kind != lab::NodeKind::Alertmanager || node.isGuest || !isGossipParticipant(node) ||
            std::ranges::contains(out.reached, node.name))
            continue;
        out.missing.push_back(node.name);
        if (node.stateSince <= spread.createdAt())
            out.missingSinceCreation.push_back(node.name);
    }
    return out;
}

/// Returns true if all gossip links from the nodes in `reached` to `node` are cut. Returns false if no such link
/// exists.
bool isCutOff(const std::string& node, const std::vector<std::string>& reached, const lab::Snapshot& snapshot)
{
    int links = 0, cut = 0;
    for (const auto& link : snapshot.links) {
        if (link.layer != lab::LinkLayer::Gossip || link.to != node || !std::ranges::contains(reached, link.from))
            continue;
        ++links;
        cut += link.cut;
    }
    return links > 0 && cut == links;
}

QString describeMissingNodes(const SpreadCoverage& coverage, const lab::Snapshot& snapshot)
{
    QStringList cut, waiting;
    for (const auto& node : coverage.missing)
        (isCutOff(node, coverage.reached, snapshot) ? cut : waiting) << QString::fromStdString(node);
    QStringList out;
    const auto add = [&](const QStringList& nodes, const char* singular, const char* plural) {
        if (!nodes.isEmpty())
            out << SpreadText::tr(nodes.size() == 1 ? singular : plural).arg(nodes.join(QStringLiteral(", ")));
    };
    add(cut, QT_TRANSLATE_NOOP("SpreadFigure", "%1 is disconnected."),
        QT_TRANSLATE_NOOP("SpreadFigure", "%1 are disconnected."));
    add(waiting, QT_TRANSLATE_NOOP("SpreadFigure", "%1 has not received it."),
        QT_TRANSLATE_NOOP("SpreadFigure", "%1 have not received it."));
    return out.join(u' ');
}

/// Formats a range such as "120 to 510 ms", stating a shared unit only once.
QString formatDelayRange(double from, double to)
{
    const auto start = distanceText(from), end = distanceText(to);
    const auto unit = end.section(u' ', 1);
    return SpreadText::tr("%1 to %2").arg(start.endsWith(u' ' + unit) ? start.section(u' ', 0, 0) : start, end);
}

QString formatExpectedDelay(const SpreadEstimate& estimate)
{
    if (estimate.latest.empty() || !std::isfinite(estimate.earliest.back()))
        return SpreadText::tr("no reliable estimate");
    const double from = estimate.earliest.back(), to = estimate.latest.back();
    return std::isfinite(to) ? formatDelayRange(from, to) : SpreadText::tr("%1 or more").arg(distanceText(from));
}

QString describeGossipSettings(const std::vector<MemberGossipSettings>& members)
{
    if (members.size() < 2)
        return {};
    const auto& first = members.front();
    const auto intervalText = distanceText(seconds(first.interval));
    if (std::ranges::any_of(members, [&](const auto& other) { return other != first; }))
        return SpreadText::tr("The Alertmanagers gossip with different settings. Compare their flags.");
    const int others = std::min(first.fanOut, int(members.size()) - 1);
    return others == 1 ? SpreadText::tr("Each one usually sends it to the other within %1.").arg(intervalText)
                       : SpreadText::tr("Each one sends it to up to %1 others every %2.").arg(others).arg(intervalText);
}

QList<SpreadStep> groupReceiptsIntoSteps(const GossipSpread& spread, Time until, double mergeWindow)
{
    QList<SpreadStep> steps;
    int reachedCount = 0;
    for (const auto& receipt : spread.receipts) {
        SpreadStep step{.reachedCount = ++reachedCount,
            .delay = seconds(receipt.at - spread.createdAt()),
            .at = receipt.at,
            .event = receipt.event,
            .nodes = {QString::fromStdString(receipt.node)},
            .joinedLater = receipt.joinedLater,
            .isInFuture = receipt.at > until};
        if (steps.size() > 1 && step.delay - steps.last().delay <= mergeWindow &&
            step.isInFuture == steps.last().isInFuture && step.joinedLater == steps.last().joinedLater) {
            step.nodes = steps.last().nodes + step.nodes;
            steps.removeLast();
        }
        steps << step;
    }
    return steps;
}

/// Joins node names for a table cell, shortening the `commonPrefix`: "alertmanager-1" → "-1".
QString abbreviateNodeNames(const QStringList& names, const QString& commonPrefix)
{
    QStringList out;
    for (const auto& name : names.mid(0, namesInRowMax))
        out << (!commonPrefix.isEmpty() && name.startsWith(commonPrefix) ? name.mid(commonPrefix.size() - 1) : name);
    if (names.size() > namesInRowMax)
        out << SpreadText::tr("%1 more").arg(names.size() - namesInRowMax);
    return out.join(QStringLiteral(", "));
}

} // namespace

SpreadFigure buildSpreadFigure(const GossipSpread& spread, const lab::Snapshot& snapshot, std::optional<Time> moment,
    const GossipSettingsByNode& gossip, SpreadEstimateCache& estimates)
{
    SpreadFigure figure;
    const Time until = moment.value_or(Time::max());
    const auto coverage = computeSpreadCoverage(spread, snapshot, until);
    const auto reached = int(coverage.reached.size());
    figure.memberCount = std::max(reached + int(coverage.missing.size()), int(spread.receipts.size()));

    // Estimate for the members that were up when the update was created, with its origin first.
    std::vector<MemberGossipSettings> members;
    const auto addMember = [&](const std::string& name) {
        const auto known = gossip.find(name);
        members.push_back(known == gossip.end() ? gossipSettingsFromFlags({}) : known->second);
    };
    for (const auto& receipt : spread.receipts)
        if (!receipt.joinedLater)
            addMember(receipt.node);
    for (const auto& name : coverage.missingSinceCreation)
        if (!std::ranges::contains(spread.receipts, name, &GossipSpread::Receipt::node))
            addMember(name);
    figure.estimate = estimates.get(members);
    figure.settingsText = describeGossipSettings(members);
    figure.steps = groupReceiptsIntoSteps(
        spread, until, members.empty() ? 0 : sameStepFraction * seconds(members.front().interval));

    const auto& latest = figure.estimate.latest;
    const double expected = figure.estimate.average.isEmpty() ? 0 : figure.estimate.average.last().x();
    figure.end = std::max(expected * 1.05, 0.001);
    for (const auto& step : figure.steps)
        if (!latest.empty() && step.delay <= expected * lateFactor)
            figure.end = std::max(figure.end, step.delay * 1.05);

    const auto* last = &spread.receipts.front();
    for (const auto& receipt : spread.receipts)
        if (!receipt.joinedLater && receipt.at <= until)
            last = &receipt;
    if (figure.memberCount == 1) {
        figure.summary = SpreadText::tr("There is only one Alertmanager, so it did not have to spread.");
    } else if (coverage.missing.empty()) {
        const auto originalCount = reached - int(coverage.lateJoiners.size());
        const auto after = distanceText(seconds(last->at - spread.createdAt()));
        figure.summary = originalCount == 1
            ? SpreadText::tr("No other Alertmanager was running when it was created.")
            : (originalCount == 2 ? SpreadText::tr("Both had it after %1 (expected: %2).")
                                  : SpreadText::tr("All %3 had it after %1 (expected: %2)."))
                  .arg(after, formatExpectedDelay(figure.estimate));
        if (originalCount > 2)
            figure.summary = figure.summary.arg(originalCount);
    } else {
        figure.summary =
            (moment ? SpreadText::tr("At that time, %1 of %2 had it.") : SpreadText::tr("%1 of %2 have it."))
                .arg(reached)
                .arg(figure.memberCount);
        const bool isStillSpreading = moment && reached < int(spread.receipts.size());
        if (!isStillSpreading)
            figure.summary += u' ' + describeMissingNodes(coverage, snapshot);
    }
    if (!coverage.lateJoiners.isEmpty())
        figure.summary += u' ' +
            SpreadText::tr("%1 joined later and received it then.")
                .arg(coverage.lateJoiners.join(QStringLiteral(", ")));
    return figure;
}

FigureTable SpreadFigure::table() const
{
    FigureTable out{.headers = {SpreadText::tr("have it"), SpreadText::tr("after"), SpreadText::tr("received by")},
        .rows = {},
        .numericColumns = {0, 1},
        .stretchColumn = 2};
    const auto first = steps.isEmpty() ? QString() : steps.front().nodes.front();
    const auto commonPrefix = memberCount > 3 ? first.left(first.lastIndexOf(u'-') + 1) : QString();
    for (const auto& step : steps) {
        const bool isFirst = &step == &steps.front();
        const auto names = isFirst ? first : abbreviateNodeNames(step.nodes, commonPrefix);
        const auto fullNames =
            isFirst ? SpreadText::tr("%1, created here").arg(first) : step.nodes.join(QStringLiteral(", "));
        out.rows << FigureRow{.cells = {QString::number(step.reachedCount),
                                  isFirst ? SpreadText::tr("created") : distanceText(step.delay), names},
            .toolTip = SpreadText::tr("%1 had it after %2: %3")
                           .arg(step.reachedCount)
                           .arg(distanceText(step.delay), fullNames),
            .isDimmed = step.isInFuture};
    }
    return out;
}

FigureTable SpreadFigure::exportTable() const
{
    FigureTable out{.headers = {SpreadText::tr("Alertmanagers that have it"), SpreadText::tr("seconds"),
                        SpreadText::tr("received by"), SpreadText::tr("expected from"), SpreadText::tr("expected to")},
        .rows = {}};
    const auto formatNumber = [](double value) {
        return std::isfinite(value) ? QString::number(value, 'f', 4) : QString();
    };
    for (const auto& step : steps) {
        const auto index = std::size_t(step.reachedCount - 1);
        const bool hasEstimate = index < estimate.earliest.size();
        out.rows << FigureRow{
            .cells = {QString::number(step.reachedCount), formatNumber(step.delay), step.nodes.join(u' '),
                hasEstimate ? formatNumber(estimate.earliest[index]) : QString(),
                hasEstimate ? formatNumber(estimate.latest[index]) : QString()}};
    }
    return out;
}

} // namespace halab::app
