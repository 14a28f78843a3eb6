#include "gui/inspector/figures/figures_page.h"

#include "gui/inspector/figures/cost_chart.h"
#include "gui/inspector/figures/figure_card.h"
#include "gui/inspector/figures/figure_view.h"
#include "gui/inspector/figures/spread_chart.h"
#include "gui/inspector/pages/silence_dialog.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/combo_box.h"
#include "gui/kit/widgets/lab_time.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/session/lab_access.h"
#include "host/vocabulary.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>
#include <ranges>

namespace halab::app {

namespace {

constexpr int offeredMax = 25; ///< The number of recent spreads that the selector lists.
/// Special selector values, used instead of a spread ID.
constexpr qulonglong latestSilence = 0;
constexpr qulonglong latestEntry = ~0ULL;

QString newsText(Spread::News news)
{
    switch (news) {
    case Spread::News::Silence:
        return FiguresPage::tr("silence");
    case Spread::News::ChangedSilence:
        return FiguresPage::tr("changed silence");
    case Spread::News::ExpiredSilence:
        return FiguresPage::tr("expired silence");
    case Spread::News::LogEntry:
        break;
    }
    return FiguresPage::tr("log entry");
}

} // namespace

FiguresPage::FiguresPage(LabAccess& controller, QWidget* parent)
    : InspectorPage(parent)
    , m_controller(controller)
{
    setObjectName(QStringLiteral("figuresPage"));
    makeSpreadCard();
    makeCostCard();
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(16, 12, 16, 12);
    column->setSpacing(12);
    column->addWidget(m_spreadCard);
    column->addWidget(m_costCard);
    column->addStretch(1);
}

void FiguresPage::makeSpreadCard()
{
    m_spreadChart = new SpreadChart;
    m_spreadTable = new FigureView(tr("When each Alertmanager received it"));
    m_spreadTable->setObjectName(QStringLiteral("spreadTable"));
    m_spreadCard = new FigureCard(tr("How the silence spread"), m_spreadChart, m_spreadTable, this);
    m_spreadCard->setObjectName(QStringLiteral("spreadCard"));
    m_newSilence = new QPushButton(tr("New silence…"), m_spreadCard);
    m_newSilence->setObjectName(QStringLiteral("newSilenceHere"));
    m_newSilence->setProperty("kind", "primary");
    m_newSilence->hide();
    connect(m_newSilence, &QPushButton::clicked, this, &FiguresPage::makeSilence);
    m_spreadCard->addTool(m_newSilence);
    m_choice = new ComboBox(m_spreadCard);
    m_choice->setObjectName(QStringLiteral("spreadChoice"));
    m_choice->setAccessibleName(tr("Which silence or log entry"));
    m_choice->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_choice->setMinimumContentsLength(18);
    m_choice->addItem(tr("Latest silence"), latestSilence);
    m_choice->addItem(tr("Latest log entry"), latestEntry);
    connect(m_choice, &QComboBox::currentIndexChanged, this, [this] {
        m_wanted = m_choice->currentData().toULongLong();
        markStep(-1);
        Q_EMIT changed();
    });
    // Choosing the current item again pins it, so that a new silence does not replace it.
    connect(m_choice, &QComboBox::activated, this, [this] { m_wanted = m_choice->currentData().toULongLong(); });
    m_spreadCard->addTool(m_choice);
    connect(m_spreadCard, &FigureCard::csvWanted, this,
        [this] { QGuiApplication::clipboard()->setText(m_figure.plainTable().toCsv()); });
    connect(m_spreadChart, &SpreadChart::currentChanged, this, &FiguresPage::markStep);
    connect(m_spreadTable, &FigureView::currentRowChanged, this, &FiguresPage::markStep);
    connect(m_spreadChart, &SpreadChart::opened, this, &FiguresPage::openStep);
    connect(m_spreadTable, &FigureView::opened, this, &FiguresPage::openStep);
}

void FiguresPage::makeCostCard()
{
    m_costChart = new CostChart;
    m_costTable = new FigureView(tr("What double scraping costs"));
    m_costTable->setObjectName(QStringLiteral("costTable"));
    m_costTable->setSelectionMode(QAbstractItemView::NoSelection);
    m_costCard = new FigureCard(tr("What double scraping costs"), m_costChart, m_costTable, this);
    m_costCard->setObjectName(QStringLiteral("costCard"));
    connect(m_costCard, &FigureCard::csvWanted, this,
        [this] { QGuiApplication::clipboard()->setText(m_cost.plainTable(m_startedAt).toCsv()); });
}

void FiguresPage::clear()
{
    m_shown = 0;
    m_spreads.clear();
    m_scrapes.clear();
    m_costAt = zeroTime;
    m_gossip.clear();
    m_offered = {};
    m_wanted = latestSilence;
    m_choice->setCurrentIndex(0);
}

void FiguresPage::add(const lab::EventBatch& events)
{
    for (const auto& event : *events) {
        m_spreads.add(event);
        m_scrapes.add(event);
        if (event.kind == kind::nodeStarted && event.fieldText("node_kind") == "alertmanager")
            learnGossip(event.node);
    }
}

/// Called when a node starts, since it runs with the flags of its last start.
void FiguresPage::learnGossip(const std::string& node)
{
    m_controller.settings(QString::fromStdString(node), this,
        [this, node](const lab::NodeSettings& settings) { m_gossip[node] = gossipMemberOf(settings.flags); });
}

void FiguresPage::show(const Inspected& what)
{
    if (!what.snapshot)
        return;
    m_startedAt = what.snapshot->startedAt;
    if (m_isPast && !what.past)
        markStep(-1);
    m_isPast = what.past != nullptr;
    showSpread(what);
    showCost(what);
    Q_EMIT marksWanted(marks());
}

void FiguresPage::markStep(int step)
{
    m_spreadChart->setCurrent(step);
    m_spreadTable->setCurrent(step);
    Q_EMIT marksWanted(marks());
}

void FiguresPage::hideEvent(QHideEvent* event)
{
    InspectorPage::hideEvent(event);
    Q_EMIT marksWanted({});
}

NodeMarks FiguresPage::marks() const
{
    NodeMarks out;
    if (m_spreadChart->current() < 0 || !isVisible())
        return out;
    for (const auto& step : m_figure.steps) {
        if (step.isAhead)
            continue;
        const bool isFirst = &step == &m_figure.steps.front();
        constexpr double faintest = 0.25;
        const double late = m_figure.end > 0 ? std::min(1.0, step.after / m_figure.end) : 0;
        for (const auto& node : step.nodes)
            out[node] = {.text = isFirst ? tr("created here") : distanceText(step.after),
                .strength = 1 - (late * (1 - faintest))};
    }
    return out;
}

std::vector<const Spread*> FiguresPage::spreadsUntil(Time moment) const
{
    std::vector<const Spread*> out;
    for (const auto& spread : m_spreads.spreads() | std::views::reverse)
        if (spread.madeAt() <= moment)
            out.push_back(&spread);
    return out;
}

void FiguresPage::fillChoice(const std::vector<const Spread*>& spreads, Time start)
{
    const std::pair newest{spreads.empty() ? 0 : spreads.front()->number, spreads.size()};
    if (newest == m_offered || m_choice->view()->isVisible())
        return;
    m_offered = newest;
    const QSignalBlocker quiet(m_choice);
    constexpr int always = 2;
    while (m_choice->count() > always)
        m_choice->removeItem(always);
    std::size_t place = 0;
    for (const auto* spread : spreads) {
        if (place++ >= offeredMax && spread->number != m_wanted) // Always list the selected spread.
            continue;
        m_choice->addItem(QStringLiteral("%1  %2  %3")
                              .arg(labTime(spread->madeAt(), start), newsText(spread->news), shownLine(spread->about)),
            qulonglong(spread->number));
    }
    m_choice->setCurrentIndex(std::max(0, m_choice->findData(m_wanted)));
}

/// Needed because the other kind is shown while nothing of the selected kind has spread.
void FiguresPage::nameChoice(const Spread& shown)
{
    if ((m_wanted != latestSilence && m_wanted != latestEntry) || m_choice->view()->isVisible())
        return;
    const QSignalBlocker quiet(m_choice);
    m_choice->setCurrentIndex(m_choice->findData(shown.isSilence() ? latestSilence : latestEntry));
}

const Spread* FiguresPage::chosen(const std::vector<const Spread*>& spreads) const
{
    const auto wanted = m_wanted;
    const auto isWanted = [&](const Spread* spread) {
        return wanted == latestSilence ? spread->isSilence()
            : wanted == latestEntry    ? !spread->isSilence()
                                       : spread->number == wanted;
    };
    const auto found = std::ranges::find_if(spreads, isWanted);
    return found != spreads.end() ? *found : spreads.empty() ? nullptr : spreads.front();
}

void FiguresPage::showSpread(const Inspected& what)
{
    const auto moment = what.past ? std::optional(what.past->at()) : std::nullopt;
    const auto spreads = spreadsUntil(moment.value_or(Time::max()));
    fillChoice(spreads, m_startedAt);
    m_alertmanager.clear();
    for (const auto& node : what.snapshot->nodes)
        if (node.kind == lab::NodeKind::Alertmanager && !node.isGuest && node.state == lab::NodeState::Running &&
            m_alertmanager.isEmpty())
            m_alertmanager = QString::fromStdString(node.name);
    const auto* spread = chosen(spreads);
    m_choice->setVisible(spread);
    m_newSilence->setVisible(!spread && !what.past && !m_alertmanager.isEmpty());
    if (!spread) {
        m_figure = {};
        m_spreadCard->setTitle(tr("How a silence spreads"));
        m_spreadCard->setSubtitle({});
        return m_spreadCard->setNothing(what.past
                ? tr("There was no silence at that time.")
                : tr("No silence yet. Create one to see how it spreads to the other Alertmanagers."));
    }
    if (m_shown != spread->number)
        markStep(-1);
    m_shown = spread->number;
    nameChoice(*spread);
    m_spreadCard->setNothing({});
    m_spreadCard->setTitle(tr("How the %1 spread").arg(newsText(spread->news)));
    m_spreadCard->setSubtitle(spread->about);
    m_figure = spreadFigure(*spread, *what.snapshot, moment, m_gossip, m_theories);
    m_spreadChart->show(m_figure);
    m_spreadTable->show(m_figure.table());
    if (m_spreadTable->currentIndex().row() != m_spreadChart->current())
        m_spreadTable->setCurrent(m_spreadChart->current());
    const auto& colors = Theme::instance().colors();
    QList<FigureCard::Key> keys{{KeyLabel::Sign::Line, colors.lines.value(1), tr("measured")}};
    if (!m_figure.theory.average.isEmpty()) {
        QColor band = colors.muted;
        band.setAlphaF(0.25F);
        keys << FigureCard::Key{KeyLabel::Sign::Dashes, colors.accentText, tr("expected on average")}
             << FigureCard::Key{KeyLabel::Sign::Area, band, tr("95 % of cases")};
    }
    m_spreadCard->setKeys(keys);
    m_spreadCard->setWords(m_figure.summary, m_figure.rule);
}

void FiguresPage::showCost(const Inspected& what)
{
    // While the lab runs, recompute less often as the history grows: one more scrape hardly changes the result.
    const Time now = what.snapshot->now;
    const bool runs = !what.past && what.snapshot->speed > 0;
    if (runs && now > m_costAt && now < m_costAt + std::chrono::milliseconds{m_scrapes.size()})
        return;
    m_costAt = runs ? now : zeroTime;
    m_cost = m_scrapes.costAt(now, m_startedAt);
    m_costCard->setVisible(std::ranges::any_of(
        what.snapshot->nodes, [](const auto& node) { return node.kind == lab::NodeKind::Prometheus; }));
    if (m_cost.isEmpty()) {
        m_costCard->setSubtitle({});
        return m_costCard->setNothing(tr("No target has been scraped by two servers yet."));
    }
    m_costCard->setNothing({});
    const auto about = m_cost.targets == 1 ? tr("samples per second, %1 target every %2 s")
                                           : tr("samples per second, %1 targets every %2 s");
    m_costCard->setSubtitle(about.arg(m_cost.targets).arg(m_cost.interval));
    m_costChart->show(m_cost, m_startedAt);
    m_costTable->show(m_cost.table());
    QList<FigureCard::Key> keys;
    for (int server = 0; server < m_cost.servers.size(); ++server)
        keys << FigureCard::Key{KeyLabel::Sign::Block, CostChart::colorOf(server), m_cost.servers[server]};
    m_costCard->setKeys(keys);
    m_costCard->setWords(m_cost.summary(), {});
}

void FiguresPage::showTablesAlone(bool alone)
{
    m_spreadCard->setChartHidden(alone);
    m_costCard->setChartHidden(alone);
}

void FiguresPage::openStep(int step)
{
    if (step < 0 || step >= m_figure.steps.size())
        return;
    markStep(step);
    Q_EMIT momentWanted(m_figure.steps[step].at, m_figure.steps[step].event);
}

void FiguresPage::makeSilence()
{
    auto* dialog = new SilenceDialog(m_controller, m_alertmanager, window());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &SilenceDialog::created, this, &FiguresPage::changed);
    dialog->open();
}

} // namespace halab::app
