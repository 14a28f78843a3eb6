#include "gui/inspector/figures/compare_page.h"

#include "base/json.h"
#include "common/cards/answer_cards.h"
#include "common/cards/group_cards.h"
#include "gui/inspector/figures/figure_view.h"
#include "gui/kit/widgets/controls/combo_box.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/kit/widgets/wrap_label.h"

#include <QVBoxLayout>

#include <algorithm>

namespace halab::app {

/// One category of data to compare, such as silences or targets.
struct ComparePage::Aspect {
    lab::NodeKind nodeKind;
    QString title;
    /// The API path from which each node's data is requested. Empty if the data comes from the lab's event trace.
    QByteArray apiPath;
    QList<Card> (*toCards)(const json::Value& response, const lab::Snapshot& lab);
    /// Extracts the values to compare from a card.
    CardState (*stateOf)(const Card& card);
};

namespace {

/// Returns the value of a card to compare between two nodes: only the text of its status chip.
CardState chipState(const Card& card) { return {.state = card.chip}; }

/// Returns the values of a silence to compare between two Alertmanagers. They include the end time, which differs if
/// one of the two has missed an update.
CardState silenceState(const Card& card)
{
    const auto until = card.rows.isEmpty() ? CardRow() : card.rows.last();
    return {.state = card.chip, .details = card.chip + QStringLiteral(", ") + until.text + u' ' + until.right};
}

/// Summarizes a notification log entry, so that it can be compared between two Alertmanagers. Uses only the numbers of
/// firing and resolved alerts, because the entry's origin always differs between Alertmanagers.
CardState logEntryState(const Card& card)
{
    QStringList numbers;
    for (const auto& row : card.rows)
        numbers << row.right;
    const auto firing = numbers.value(0), resolved = numbers.value(1);
    return {.state = resolved == u"0" ? ComparePage::tr("%1 firing").arg(firing)
            : firing == u"0"          ? ComparePage::tr("%1 resolved").arg(resolved)
                                      : ComparePage::tr("%1 firing, %2 resolved").arg(firing, resolved)};
}

CardState peerSeenState(const Card&) { return {.state = ComparePage::tr("seen")}; }

/// Returns one card for each cluster member listed in an Alertmanager's `status` response. Omits the summary card about
/// that Alertmanager's own status.
QList<Card> seenMemberCards(const json::Value& status, const lab::Snapshot& lab)
{
    auto cards = memberCards(status, lab).mid(1);
    for (auto& card : cards)
        card.subtitle.clear();
    return cards;
}

QList<Card> configurationCard(const json::Value& status, const lab::Snapshot&)
{
    Card card;
    card.key = card.title = ComparePage::tr("in use");
    const auto text = QString::fromStdString(status["config"]["original"].text());
    card.chip = ComparePage::tr("%1 lines").arg(text.count(u'\n'));
    card.code = text;
    return {card};
}

CardState configTextState(const Card& card) { return {.state = card.chip, .text = card.code}; }

} // namespace

QList<ComparePage::Aspect> ComparePage::aspects()
{
    using enum lab::NodeKind;
    return {
        {Alertmanager, tr("Silences"), "/api/v2/silences", silenceCards, silenceState},
        {Alertmanager, tr("Alerts"), "/api/v2/alerts", alertCards, chipState},
        {Alertmanager, tr("Notification log"), {}, nullptr, logEntryState},
        {Alertmanager, tr("Alertmanagers it sees"), "/api/v2/status", seenMemberCards, peerSeenState},
        {Alertmanager, tr("Configuration"), "/api/v2/status", configurationCard, configTextState},
        {Prometheus, tr("Targets"), "/api/v1/targets", targetCards, chipState},
        {Prometheus, tr("Rules"), "/api/v1/rules", ruleCards, chipState},
        {Prometheus, tr("Alerts"), "/api/v1/alerts", ruleAlertCards, chipState},
    };
}

ComparePage::ComparePage(QWidget* parent)
    : InspectorPage(parent)
{
    setObjectName(QStringLiteral("comparePage"));
    m_column = new QVBoxLayout(this);
    m_column->setContentsMargins(16, 12, 16, 12);
    m_column->setSpacing(10);
    auto* row = new QVBoxLayout; // Stacked, because side by side they would be too narrow for the names.
    row->setSpacing(8);
    const auto makeSelector = [&](const char* name, const QString& accessibleName) {
        auto* box = new ComboBox(this);
        box->setObjectName(QString::fromLatin1(name));
        box->setAccessibleName(accessibleName);
        box->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
        box->setMinimumContentsLength(8);
        box->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
        connect(box, &QComboBox::activated, this, &ComparePage::changed);
        row->addWidget(box, 1);
        return box;
    };
    m_leftSelector = makeSelector("compareLeft", tr("First node"));
    m_rightSelector = makeSelector("compareRight", tr("Second node"));
    m_column->addLayout(row);
    m_summary = makePlainLabel({}, "title", this);
    m_summary->setObjectName(QStringLiteral("compareSummary"));
    m_column->addWidget(m_summary);
    m_column->addStretch(1);
}

void ComparePage::clear()
{
    m_leftSelector->clear();
    m_rightSelector->clear();
}

QString ComparePage::summary() const { return m_summary->text(); }

/// Fills the two node selectors. The left selector lists the Alertmanagers and the Prometheus servers, omitting a kind
/// that has only one node. The right selector lists the other nodes of the same kind as the left selection.
void ComparePage::populateSelectors(const lab::Snapshot& snapshot)
{
    const auto namesOf = [&](lab::NodeKind kind) {
        QStringList names;
        for (const auto& node : snapshot.nodes)
            if (node.kind == kind && !node.isGuest)
                names << QString::fromStdString(node.name);
        return names.size() > 1 ? names : QStringList();
    };
    const auto fill = [](QComboBox& box, const QStringList& names) {
        QStringList currentNames;
        for (int i = 0; i < box.count(); ++i)
            currentNames << box.itemData(i).toString();
        if (currentNames == names || box.view()->isVisible())
            return;
        const auto before = box.currentData();
        box.clear();
        for (const auto& name : names)
            box.addItem(sanitizeLine(name), name);
        box.setCurrentIndex(std::max(0, box.findData(before)));
    };
    const auto alertmanagers = namesOf(lab::NodeKind::Alertmanager), servers = namesOf(lab::NodeKind::Prometheus);
    auto others = alertmanagers + servers;
    fill(*m_leftSelector, others);
    const auto left = m_leftSelector->currentData().toString();
    if (others.contains(left))
        others = servers.contains(left) ? servers : alertmanagers;
    others.removeAll(left);
    fill(*m_rightSelector, others);
}

std::optional<QByteArray> ComparePage::recordedResponse(
    const InspectionTarget& inspected, const QString& node, const QByteArray& path)
{
    if (inspected.past)
        return inspected.past->response(node, path);
    for (const auto& response : inspected.snapshot->responses)
        if (response.body && response.node == node.toStdString() && response.path == path.toStdString())
            return QByteArray::fromStdString(*response.body);
    return std::nullopt;
}

NodeItems ComparePage::collectItems(const Aspect& aspect, const InspectionTarget& inspected, const QString& node)
{
    if (aspect.apiPath.isEmpty())
        return {.node = node,
            .hasResponded = true,
            .cards = logCards(inspected.deliveries, node, inspected.snapshot->startedAt)};
    const auto body = recordedResponse(inspected, node, aspect.apiPath);
    const auto json = body ? json::parse(body->toStdString()) : json::Value();
    if (!body || !json)
        return {.node = node, .hasResponded = false, .cards = {}};
    return {.node = node, .hasResponded = true, .cards = aspect.toCards(*json, *inspected.snapshot)};
}

void ComparePage::show(const InspectionTarget& inspected)
{
    if (!inspected.snapshot)
        return;
    populateSelectors(*inspected.snapshot);
    const auto left = m_leftSelector->currentData().toString(), right = m_rightSelector->currentData().toString();
    m_leftSelector->setVisible(!left.isEmpty());
    m_rightSelector->setVisible(!right.isEmpty());
    QList<NodeComparison> comparisons;
    const auto* node = inspected.snapshot->node(left.toStdString());
    if (node == nullptr || right.isEmpty()) {
        m_summary->setText(tr("This lab has only one node of each kind, so there is nothing to compare."));
        return showTables({});
    }
    int differences = 0;
    QStringList unresponsive;
    for (const auto& aspect : aspects()) {
        if (aspect.nodeKind != node->kind)
            continue;
        const auto leftItems = collectItems(aspect, inspected, left),
                   rightItems = collectItems(aspect, inspected, right);
        for (const auto& side : {leftItems, rightItems})
            if (!side.hasResponded && !unresponsive.contains(side.node))
                unresponsive << side.node;
        comparisons << compareNodeItems(aspect.title, leftItems, rightItems, aspect.stateOf);
        differences += comparisons.last().differences;
    }
    const auto noDifferencesText = node->kind == lab::NodeKind::Prometheus
        ? tr("No differences in targets, rules and alerts. Stored samples are not compared.")
        : tr("No differences.");
    m_summary->setText(!unresponsive.isEmpty()
            ? tr("No answer from %1.").arg(sanitizeLine(unresponsive.join(tr(" and "))))
            : differences == 0 ? noDifferencesText
            : differences == 1 ? tr("1 difference.")
                               : tr("%1 differences.").arg(differences));
    showTables(comparisons);
}

/// Shows one table per comparison. Hides a table if neither node has items in its category.
void ComparePage::showTables(const QList<NodeComparison>& comparisons)
{
    while (m_tables.size() < comparisons.size()) {
        auto* table = new FigureView({}, this);
        table->setObjectName(QStringLiteral("comparison"));
        table->setSelectionMode(QAbstractItemView::NoSelection);
        table->setTextElideMode(Qt::ElideMiddle); // Matchers usually differ at their end.
        m_column->insertWidget(m_column->count() - 1, table);
        m_tables << table;
    }
    for (qsizetype i = 0; i < m_tables.size(); ++i) {
        const bool isShown = i < comparisons.size() && !comparisons[i].table.rows.isEmpty();
        m_tables[i]->setVisible(isShown);
        if (!isShown)
            continue;
        m_tables[i]->setAccessibleName(comparisons[i].table.headers.front());
        m_tables[i]->show(comparisons[i].table);
    }
}

} // namespace halab::app
