#include "gui/inspector/figures/compare_page.h"

#include "base/json.h"
#include "gui/inspector/figures/figure_view.h"
#include "gui/inspector/pages/answer_cards.h"
#include "gui/inspector/pages/group_cards.h"
#include "gui/kit/widgets/combo_box.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/kit/widgets/wrap_label.h"

#include <QVBoxLayout>

#include <algorithm>

namespace halab::app {

/// One category of data to compare, such as silences or targets.
struct ComparePage::Aspect {
    lab::NodeKind of;
    QString title;
    QByteArray target; ///< Empty if the data comes from the trace.
    QList<Card> (*toCards)(const json::Value& answer, const lab::Snapshot& lab);
    /// Extracts the values to compare from a card.
    CardState (*stateOf)(const Card& card);
};

namespace {

/// Compares only the card's status chip.
CardState stateAlone(const Card& card) { return {.state = card.chip}; }

/// Includes the end time, which differs if one member has missed an update.
CardState silenceState(const Card& card)
{
    const auto until = card.rows.isEmpty() ? CardRow() : card.rows.last();
    return {.state = card.chip, .details = card.chip + QStringLiteral(", ") + until.text + u' ' + until.right};
}

/// Compares only the alert counts, since an entry's origin always differs between members.
CardState entryState(const Card& card)
{
    QStringList numbers;
    for (const auto& row : card.rows)
        numbers << row.right;
    const auto firing = numbers.value(0), resolved = numbers.value(1);
    return {.state = resolved == u"0" ? ComparePage::tr("%1 firing").arg(firing)
            : firing == u"0"          ? ComparePage::tr("%1 resolved").arg(resolved)
                                      : ComparePage::tr("%1 firing, %2 resolved").arg(firing, resolved)};
}

CardState seenState(const Card&) { return {.state = ComparePage::tr("seen")}; }

/// Returns cards for the members that a node sees, without the leading card about its own status.
QList<Card> seenMembers(const json::Value& status, const lab::Snapshot& lab)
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

CardState textState(const Card& card) { return {.state = card.chip, .text = card.code}; }

} // namespace

QList<ComparePage::Aspect> ComparePage::aspects()
{
    using enum lab::NodeKind;
    return {
        {Alertmanager, tr("Silences"), "/api/v2/silences", silenceCards, silenceState},
        {Alertmanager, tr("Alerts"), "/api/v2/alerts", alertCards, stateAlone},
        {Alertmanager, tr("Notification log"), {}, nullptr, entryState},
        {Alertmanager, tr("Alertmanagers it sees"), "/api/v2/status", seenMembers, seenState},
        {Alertmanager, tr("Configuration"), "/api/v2/status", configurationCard, textState},
        {Prometheus, tr("Targets"), "/api/v1/targets", targetCards, stateAlone},
        {Prometheus, tr("Rules"), "/api/v1/rules", ruleCards, stateAlone},
        {Prometheus, tr("Alerts"), "/api/v1/alerts", ruleAlertCards, stateAlone},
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
    const auto choice = [&](const char* name, const QString& accessibleName) {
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
    m_left = choice("compareLeft", tr("First node"));
    m_right = choice("compareRight", tr("Second node"));
    m_column->addLayout(row);
    m_summary = new WrapLabel(this);
    m_summary->setObjectName(QStringLiteral("compareSummary"));
    m_summary->setProperty("role", "title");
    m_column->addWidget(m_summary);
    m_column->addStretch(1);
}

void ComparePage::clear()
{
    m_left->clear();
    m_right->clear();
}

QString ComparePage::summary() const { return m_summary->text(); }

/// Fills the first selector with all nodes that have another of their kind, and the second with the others of the
/// selected kind.
void ComparePage::fillChoices(const lab::Snapshot& snapshot)
{
    const auto likes = [&](const lab::NodeView& node) {
        return std::ranges::count_if(
            snapshot.nodes, [&](const auto& other) { return other.kind == node.kind && !other.isGuest; });
    };
    QStringList members;
    for (const auto kind : {lab::NodeKind::Alertmanager, lab::NodeKind::Prometheus})
        for (const auto& node : snapshot.nodes)
            if (node.kind == kind && !node.isGuest && likes(node) > 1)
                members << QString::number(int(kind)) + u' ' + QString::fromStdString(node.name);
    const auto fill = [](QComboBox& box, const QStringList& names, int otherwise) {
        QStringList now;
        for (int i = 0; i < box.count(); ++i)
            now << box.itemData(i).toString();
        if (now == names || box.view()->isVisible())
            return;
        const auto before = box.currentData();
        box.clear();
        for (const auto& name : names)
            box.addItem(shownLine(name), name);
        box.setCurrentIndex(box.findData(before) >= 0 ? box.findData(before) : std::min(otherwise, box.count() - 1));
    };
    const auto namesOf = [&](const QString& kind) {
        QStringList names;
        for (const auto& member : members)
            if (kind.isEmpty() || member.section(u' ', 0, 0) == kind)
                names << member.section(u' ', 1);
        return names;
    };
    fill(*m_left, namesOf({}), 0);
    const auto left = m_left->currentData().toString();
    QString kind;
    for (const auto& member : members)
        if (member.section(u' ', 1) == left)
            kind = member.section(u' ', 0, 0);
    auto others = namesOf(kind);
    others.removeAll(left);
    fill(*m_right, others, 0);
}

std::optional<QByteArray> ComparePage::answer(const Inspected& what, const QString& node, const QByteArray& path)
{
    if (what.past)
        return what.past->answer(node, path);
    for (const auto& answer : what.snapshot->answers)
        if (answer.body && answer.node == node.toStdString() && answer.path == path.toStdString())
            return QByteArray::fromStdString(*answer.body);
    return std::nullopt;
}

Holdings ComparePage::holdings(const Aspect& aspect, const Inspected& what, const QString& node)
{
    if (aspect.target.isEmpty())
        return {.member = node, .isKnown = true, .cards = logCards(what.deliveries, node, what.snapshot->startedAt)};
    const auto body = answer(what, node, aspect.target);
    const auto json = body ? json::parse(body->toStdString()) : json::Value();
    if (!body || !json)
        return {.member = node, .isKnown = false, .cards = {}};
    return {.member = node, .isKnown = true, .cards = aspect.toCards(*json, *what.snapshot)};
}

void ComparePage::show(const Inspected& what)
{
    if (!what.snapshot)
        return;
    fillChoices(*what.snapshot);
    const auto left = m_left->currentData().toString(), right = m_right->currentData().toString();
    m_left->setVisible(!left.isEmpty());
    m_right->setVisible(!right.isEmpty());
    QList<Comparison> comparisons;
    const auto node = std::ranges::find(what.snapshot->nodes, left.toStdString(), &lab::NodeView::name);
    if (node == what.snapshot->nodes.end() || right.isEmpty()) {
        m_summary->setText(tr("This lab has only one node of each kind, so there is nothing to compare."));
        return showTables({});
    }
    int differences = 0;
    QStringList silent;
    for (const auto& aspect : aspects()) {
        if (aspect.of != node->kind)
            continue;
        const auto one = holdings(aspect, what, left), other = holdings(aspect, what, right);
        for (const auto& side : {one, other})
            if (!side.isKnown && !silent.contains(side.member))
                silent << side.member;
        comparisons << compare(aspect.title, one, other, aspect.stateOf);
        differences += comparisons.last().differences;
    }
    const auto same = node->kind == lab::NodeKind::Prometheus
        ? tr("No differences in targets, rules and alerts. Stored samples are not compared.")
        : tr("No differences.");
    m_summary->setText(!silent.isEmpty() ? tr("No answer from %1.").arg(shownLine(silent.join(tr(" and "))))
            : differences == 0           ? same
            : differences == 1           ? tr("1 difference.")
                                         : tr("%1 differences.").arg(differences));
    showTables(comparisons);
}

/// Hides the table of a category in which neither node has items.
void ComparePage::showTables(const QList<Comparison>& comparisons)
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
        m_tables[i]->setAccessibleName(comparisons[i].table.head.front());
        m_tables[i]->show(comparisons[i].table);
    }
}

} // namespace halab::app
