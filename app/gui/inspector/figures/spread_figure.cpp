#include "gui/inspector/figures/spread_figure.h"

#include "gui/kit/widgets/lab_time.h"

#include <QCoreApplication>

#include <algorithm>
#include <cmath>

namespace halab::app {

namespace {

/// Provides tr() with the translation context of this file.
struct SpreadText {
    Q_DECLARE_TR_FUNCTIONS(SpreadFigure)
};

/// Receipts within this fraction of a gossip interval are merged into one step.
constexpr double togetherShare = 0.02;
/// The chart omits steps later than this multiple of the longest expected time.
constexpr double lateFactor = 3;
constexpr int namesInRowMax = 8; ///< The number of node names listed in one table row.

bool isUp(const lab::NodeView& node)
{
    return node.state == lab::NodeState::Running || node.state == lab::NodeState::Settling ||
        node.state == lab::NodeState::Paused;
}

/// The Alertmanagers that have an update, and the running ones that lack it.
struct Audience {
    std::vector<std::string> knowing, missing;
    std::vector<std::string> forgotten; ///< Those in `missing` that were already up when the update was created.
    QStringList newcomers; ///< Those in `reached` that started after the update was created.
};

Audience audienceOf(const Spread& spread, const lab::Snapshot& snapshot, Time until)
{
    Audience out;
    for (const auto& one : spread.heard) {
        if (one.at > until)
            continue;
        out.knowing.push_back(one.node);
        if (one.isNewcomer)
            out.newcomers << QString::fromStdString(one.node);
    }
    for (const auto& node : snapshot.nodes) {
        if (node.kind != lab::NodeKind::Alertmanager || node.isGuest || !isUp(node) ||
            std::ranges::find(out.knowing, node.name) != out.knowing.end())
            continue;
        out.missing.push_back(node.name);
        if (node.stateSince <= spread.madeAt())
            out.forgotten.push_back(node.name);
    }
    return out;
}

/// Returns true if the gossip links from all `reached` nodes to `node` are cut.
bool isCutOff(const std::string& node, const std::vector<std::string>& knowing, const lab::Snapshot& snapshot)
{
    int links = 0, cut = 0;
    for (const auto& link : snapshot.links) {
        if (link.layer != lab::LinkLayer::Gossip || link.to != node ||
            std::ranges::find(knowing, link.from) == knowing.end())
            continue;
        ++links;
        cut += link.cut;
    }
    return links > 0 && cut == links;
}

QString missingText(const Audience& audience, const lab::Snapshot& snapshot)
{
    QStringList cut, waiting;
    for (const auto& node : audience.missing)
        (isCutOff(node, audience.knowing, snapshot) ? cut : waiting) << QString::fromStdString(node);
    QStringList out;
    const auto add = [&](const QStringList& nodes, const char* one, const char* several) {
        if (!nodes.isEmpty())
            out << SpreadText::tr(nodes.size() == 1 ? one : several).arg(nodes.join(QStringLiteral(", ")));
    };
    add(cut, QT_TRANSLATE_NOOP("SpreadFigure", "%1 is disconnected."),
        QT_TRANSLATE_NOOP("SpreadFigure", "%1 are disconnected."));
    add(waiting, QT_TRANSLATE_NOOP("SpreadFigure", "%1 has not received it."),
        QT_TRANSLATE_NOOP("SpreadFigure", "%1 have not received it."));
    return out.join(u' ');
}

/// Formats a range such as "120 to 510 ms", stating a shared unit only once.
QString betweenText(double from, double to)
{
    const auto start = distanceText(from), end = distanceText(to);
    const auto unit = end.section(u' ', 1);
    return SpreadText::tr("%1 to %2").arg(start.endsWith(u' ' + unit) ? start.section(u' ', 0, 0) : start, end);
}

QString expectedText(const SpreadTheory& theory)
{
    if (theory.latest.empty() || !std::isfinite(theory.soonest.back()))
        return SpreadText::tr("no reliable estimate");
    const double from = theory.soonest.back(), to = theory.latest.back();
    return std::isfinite(to) ? betweenText(from, to) : SpreadText::tr("%1 or more").arg(distanceText(from));
}

QString ruleText(const std::vector<GossipMember>& members)
{
    if (members.size() < 2)
        return {};
    const auto& one = members.front();
    const auto every = distanceText(seconds(one.interval));
    if (std::ranges::any_of(members, [&](const auto& other) { return other != one; }))
        return SpreadText::tr("The Alertmanagers gossip with different settings. Compare their flags.");
    const int others = std::min(one.fanOut, int(members.size()) - 1);
    return others == 1 ? SpreadText::tr("Each one usually sends it to the other within %1.").arg(every)
                       : SpreadText::tr("Each one sends it to up to %1 others every %2.").arg(others).arg(every);
}

QList<SpreadStep> stepsOf(const Spread& spread, Time until, double together)
{
    QList<SpreadStep> steps;
    int known = 0;
    for (const auto& one : spread.heard) {
        SpreadStep step{.known = ++known,
            .after = seconds(one.at - spread.madeAt()),
            .at = one.at,
            .event = one.event,
            .nodes = {QString::fromStdString(one.node)},
            .isNewcomer = one.isNewcomer,
            .isAhead = one.at > until};
        if (steps.size() > 1 && step.after - steps.last().after <= together && step.isAhead == steps.last().isAhead &&
            step.isNewcomer == steps.last().isNewcomer) {
            step.nodes = steps.last().nodes + step.nodes;
            steps.removeLast();
        }
        steps << step;
    }
    return steps;
}

/// Joins node names for a table cell, shortening the `commonPrefix`: "alertmanager-1" → "-1".
QString namesText(const QStringList& names, const QString& common)
{
    QStringList out;
    for (const auto& name : names.mid(0, namesInRowMax))
        out << (!common.isEmpty() && name.startsWith(common) ? name.mid(common.size() - 1) : name);
    if (names.size() > namesInRowMax)
        out << SpreadText::tr("%1 more").arg(names.size() - namesInRowMax);
    return out.join(QStringLiteral(", "));
}

} // namespace

SpreadFigure spreadFigure(const Spread& spread, const lab::Snapshot& snapshot, std::optional<Time> moment,
    const GossipMembers& gossip, SpreadTheories& theories)
{
    SpreadFigure figure;
    const Time until = moment.value_or(Time::max());
    const auto audience = audienceOf(spread, snapshot, until);
    const auto knowing = int(audience.knowing.size());
    figure.members = std::max(knowing + int(audience.missing.size()), int(spread.heard.size()));

    // Estimate for the members that were up when the update was created, with its origin first.
    std::vector<GossipMember> members;
    const auto addMember = [&](const std::string& name) {
        const auto known = gossip.find(name);
        members.push_back(known == gossip.end() ? gossipMemberOf({}) : known->second);
    };
    for (const auto& one : spread.heard)
        if (!one.isNewcomer)
            addMember(one.node);
    for (const auto& name : audience.forgotten)
        if (std::ranges::find(spread.heard, name, &Spread::Hearing::node) == spread.heard.end())
            addMember(name);
    figure.theory = theories.of(members);
    figure.rule = ruleText(members);
    figure.steps = stepsOf(spread, until, members.empty() ? 0 : togetherShare * seconds(members.front().interval));

    const auto& latest = figure.theory.latest;
    const double expected = figure.theory.average.isEmpty() ? 0 : figure.theory.average.last().x();
    figure.end = std::max(expected * 1.05, 0.001);
    for (const auto& step : figure.steps)
        if (!latest.empty() && step.after <= expected * lateFactor)
            figure.end = std::max(figure.end, step.after * 1.05);

    const auto* last = &spread.heard.front();
    for (const auto& one : spread.heard)
        if (!one.isNewcomer && one.at <= until)
            last = &one;
    if (figure.members == 1) {
        figure.summary = SpreadText::tr("There is only one Alertmanager, so it did not have to spread.");
    } else if (audience.missing.empty()) {
        const auto old = knowing - int(audience.newcomers.size());
        const auto after = distanceText(seconds(last->at - spread.madeAt()));
        figure.summary = old == 1 ? SpreadText::tr("No other Alertmanager was running when it was created.")
                                  : (old == 2 ? SpreadText::tr("Both had it after %1 (expected: %2).")
                                              : SpreadText::tr("All %3 had it after %1 (expected: %2)."))
                                        .arg(after, expectedText(figure.theory));
        if (old > 2)
            figure.summary = figure.summary.arg(old);
    } else {
        figure.summary =
            (moment ? SpreadText::tr("At that time, %1 of %2 had it.") : SpreadText::tr("%1 of %2 have it."))
                .arg(knowing)
                .arg(figure.members);
        const bool isOnItsWay = moment && knowing < int(spread.heard.size());
        if (!isOnItsWay)
            figure.summary += u' ' + missingText(audience, snapshot);
    }
    if (!audience.newcomers.isEmpty())
        figure.summary += u' ' +
            SpreadText::tr("%1 joined later and received it then.").arg(audience.newcomers.join(QStringLiteral(", ")));
    return figure;
}

FigureTable SpreadFigure::table() const
{
    FigureTable out{.head = {SpreadText::tr("have it"), SpreadText::tr("after"), SpreadText::tr("received by")},
        .rows = {},
        .numbers = {0, 1},
        .wide = 2};
    const auto first = steps.isEmpty() ? QString() : steps.front().nodes.front();
    const auto common = members > 3 ? first.left(first.lastIndexOf(u'-') + 1) : QString();
    for (const auto& step : steps) {
        const bool isFirst = &step == &steps.front();
        const auto names = isFirst ? first : namesText(step.nodes, common);
        const auto whole =
            isFirst ? SpreadText::tr("%1, created here").arg(first) : step.nodes.join(QStringLiteral(", "));
        out.rows << FigureRow{.cells = {QString::number(step.known),
                                  isFirst ? SpreadText::tr("created") : distanceText(step.after), names},
            .toolTip = SpreadText::tr("%1 had it after %2: %3").arg(step.known).arg(distanceText(step.after), whole),
            .isFaint = step.isAhead};
    }
    return out;
}

FigureTable SpreadFigure::plainTable() const
{
    FigureTable out{.head = {SpreadText::tr("Alertmanagers that have it"), SpreadText::tr("seconds"),
                        SpreadText::tr("received by"), SpreadText::tr("expected from"), SpreadText::tr("expected to")},
        .rows = {}};
    const auto plain = [](double value) { return std::isfinite(value) ? QString::number(value, 'f', 4) : QString(); };
    for (const auto& step : steps) {
        const auto place = std::size_t(step.known - 1);
        const bool hasTheory = place < theory.soonest.size();
        out.rows << FigureRow{.cells = {QString::number(step.known), plain(step.after), step.nodes.join(u' '),
                                  hasTheory ? plain(theory.soonest[place]) : QString(),
                                  hasTheory ? plain(theory.latest[place]) : QString()}};
    }
    return out;
}

} // namespace halab::app
