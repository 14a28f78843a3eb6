#include "gui/inspector/figures/figures_page.h"

#include "common/lab_time.h"
#include "gui/inspector/figures/cost_chart.h"
#include "gui/inspector/figures/figure_card.h"
#include "gui/inspector/figures/figure_view.h"
#include "gui/inspector/figures/spread_chart.h"
#include "gui/inspector/pages/silence_dialog.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/controls/combo_box.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/session/lab_access.h"
#include "gui/views/topology/state_painting.h"
#include "host/vocabulary.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>

namespace halab::app {

namespace {

constexpr int listedSpreadsMax = 25; ///< The number of recent gossip updates that the selector lists.
/// The item values of "Latest silence" and "Latest log entry" in the combo box of gossip updates. Every other item's
/// value is the ID of its update (GossipSpread::id).
constexpr qulonglong latestSilence = 0;
constexpr qulonglong latestLogEntry = ~0ULL;

QString updateKindText(GossipSpread::UpdateKind updateKind)
{
    switch (updateKind) {
    case GossipSpread::UpdateKind::Silence:
        return FiguresPage::tr("silence");
    case GossipSpread::UpdateKind::ChangedSilence:
        return FiguresPage::tr("changed silence");
    case GossipSpread::UpdateKind::ExpiredSilence:
        return FiguresPage::tr("expired silence");
    case GossipSpread::UpdateKind::LogEntry:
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
    m_newSilenceButton = new QPushButton(tr("New silence…"), m_spreadCard);
    m_newSilenceButton->setObjectName(QStringLiteral("newSilenceHere"));
    m_newSilenceButton->setProperty("kind", "primary");
    m_newSilenceButton->hide();
    connect(m_newSilenceButton, &QPushButton::clicked, this, &FiguresPage::openSilenceDialog);
    m_spreadCard->addTool(m_newSilenceButton);
    m_spreadSelector = new ComboBox(m_spreadCard);
    m_spreadSelector->setObjectName(QStringLiteral("spreadChoice"));
    m_spreadSelector->setAccessibleName(tr("Which silence or log entry"));
    m_spreadSelector->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_spreadSelector->setMinimumContentsLength(18);
    m_spreadSelector->addItem(tr("Latest silence"), latestSilence);
    m_spreadSelector->addItem(tr("Latest log entry"), latestLogEntry);
    connect(m_spreadSelector, &QComboBox::currentIndexChanged, this, [this] {
        m_selection = m_spreadSelector->currentData().toULongLong();
        selectStep(-1);
        Q_EMIT changed();
    });
    // Also store the selection when the user picks the item that is already shown. A new silence then no longer
    // replaces "Latest log entry".
    connect(m_spreadSelector, &QComboBox::activated, this,
        [this] { m_selection = m_spreadSelector->currentData().toULongLong(); });
    m_spreadCard->addTool(m_spreadSelector);
    connect(m_spreadCard, &FigureCard::csvCopyRequested, this,
        [this] { QGuiApplication::clipboard()->setText(m_figure.exportTable().toCsv()); });
    connect(m_spreadChart, &SpreadChart::currentStepChanged, this, &FiguresPage::selectStep);
    connect(m_spreadTable, &FigureView::currentRowChanged, this, &FiguresPage::selectStep);
    connect(m_spreadChart, &SpreadChart::stepActivated, this, &FiguresPage::jumpToStep);
    connect(m_spreadTable, &FigureView::rowActivated, this, &FiguresPage::jumpToStep);
}

void FiguresPage::makeCostCard()
{
    m_costChart = new CostChart;
    m_costTable = new FigureView(tr("What double scraping costs"));
    m_costTable->setObjectName(QStringLiteral("costTable"));
    m_costTable->setSelectionMode(QAbstractItemView::NoSelection);
    m_costCard = new FigureCard(tr("What double scraping costs"), m_costChart, m_costTable, this);
    m_costCard->setObjectName(QStringLiteral("costCard"));
    connect(m_costCard, &FigureCard::csvCopyRequested, this,
        [this] { QGuiApplication::clipboard()->setText(m_cost.exportTable(m_labStartedAt).toCsv()); });
}

void FiguresPage::clear()
{
    m_shownSpreadId = 0;
    m_scrapes.clear();
    m_costComputedAt = zeroTime;
    m_gossipSettings.clear();
    m_selectorContents = {};
    m_selection = latestSilence;
    m_spreadSelector->setCurrentIndex(0);
}

void FiguresPage::addEvents(const lab::EventBatch& events)
{
    for (const auto& event : *events) {
        m_scrapes.add(event);
        if (event.kind == kind::nodeStarted && event.fieldText("node_kind") == "alertmanager")
            requestGossipSettings(event.node);
    }
}

/// Fetches the node's flags and stores the gossip settings that they define. Called whenever the node starts, because
/// flags take effect only then.
void FiguresPage::requestGossipSettings(const std::string& node)
{
    m_controller.settings(QString::fromStdString(node), this, [this, node](const lab::NodeSettings& settings) {
        m_gossipSettings[node] = gossipSettingsFromFlags(settings.flags);
    });
}

void FiguresPage::show(const InspectionTarget& inspected)
{
    if (!inspected.snapshot)
        return;
    m_labStartedAt = inspected.snapshot->startedAt;
    if (m_isPast && !inspected.past)
        selectStep(-1);
    m_isPast = inspected.past != nullptr;
    showSpread(inspected);
    showCost(inspected);
    Q_EMIT nodeMarksRequested(marks());
}

void FiguresPage::selectStep(int step)
{
    m_spreadChart->setCurrentStep(step);
    m_spreadTable->setCurrentRow(step);
    Q_EMIT nodeMarksRequested(marks());
}

void FiguresPage::hideEvent(QHideEvent* event)
{
    InspectorPage::hideEvent(event);
    Q_EMIT nodeMarksRequested({});
}

NodeMarks FiguresPage::marks() const
{
    NodeMarks out;
    if (m_spreadChart->currentStep() < 0 || !isVisible())
        return out;
    for (const auto& step : m_figure.steps) {
        if (step.isInFuture)
            continue;
        const bool isFirst = &step == &m_figure.steps.front();
        constexpr double faintest = 0.25;
        const double lateness = m_figure.end > 0 ? std::min(1.0, step.delay / m_figure.end) : 0;
        for (const auto& node : step.nodes)
            out[node] = {.text = isFirst ? tr("created here") : distanceText(step.delay),
                .strength = 1 - (lateness * (1 - faintest))};
    }
    return out;
}

void FiguresPage::populateSelector(const std::vector<GossipSpread>& spreads, Time start)
{
    const std::pair newest{spreads.empty() ? 0 : spreads.front().id(), spreads.size()};
    if (newest == m_selectorContents || m_spreadSelector->view()->isVisible())
        return;
    m_selectorContents = newest;
    const QSignalBlocker blocker(m_spreadSelector);
    constexpr int fixedItemCount = 2;
    while (m_spreadSelector->count() > fixedItemCount)
        m_spreadSelector->removeItem(fixedItemCount);
    std::size_t index = 0;
    for (const auto& spread : spreads) {
        if (index++ >= listedSpreadsMax && spread.id() != m_selection) // Always list the selected spread.
            continue;
        m_spreadSelector->addItem(QStringLiteral("%1  %2  %3")
                                      .arg(labTime(spread.createdAt(), start), updateKindText(spread.updateKind),
                                          sanitizeLine(spread.description)),
            qulonglong(spread.id()));
    }
    m_spreadSelector->setCurrentIndex(std::max(0, m_spreadSelector->findData(m_selection)));
}

/// Switches the selector between "Latest silence" and "Latest log entry" to match the displayed gossip update `shown`.
/// If no update of the selected kind exists, the page shows the other kind: for example, a log entry while there is no
/// silence yet.
void FiguresPage::syncSelector(const GossipSpread& shown)
{
    if ((m_selection != latestSilence && m_selection != latestLogEntry) || m_spreadSelector->view()->isVisible())
        return;
    const QSignalBlocker blocker(m_spreadSelector);
    m_spreadSelector->setCurrentIndex(m_spreadSelector->findData(shown.isSilence() ? latestSilence : latestLogEntry));
}

const GossipSpread* FiguresPage::selectedSpread(const std::vector<GossipSpread>& spreads) const
{
    const auto isSelected = [&](const GossipSpread& spread) {
        return m_selection == latestSilence ? spread.isSilence()
            : m_selection == latestLogEntry ? !spread.isSilence()
                                            : spread.id() == m_selection;
    };
    const auto found = std::ranges::find_if(spreads, isSelected);
    return found != spreads.end() ? &*found : spreads.empty() ? nullptr : &spreads.front();
}

void FiguresPage::showSpread(const InspectionTarget& inspected)
{
    const auto moment = inspected.past ? std::optional(inspected.past->at()) : std::nullopt;
    const auto spreads = inspected.gossip.spreads(moment.value_or(Time::max()));
    populateSelector(spreads, m_labStartedAt);
    m_alertmanager.clear();
    for (const auto& node : inspected.snapshot->nodes)
        if (node.kind == lab::NodeKind::Alertmanager && !node.isGuest && node.state == lab::NodeState::Running &&
            m_alertmanager.isEmpty())
            m_alertmanager = QString::fromStdString(node.name);
    const auto* spread = selectedSpread(spreads);
    m_spreadSelector->setVisible(spread);
    m_newSilenceButton->setVisible(!spread && !inspected.past && !m_alertmanager.isEmpty());
    if (!spread) {
        m_figure = {};
        m_spreadCard->setTitle(tr("How a silence spreads"));
        m_spreadCard->setSubtitle({});
        return m_spreadCard->setPlaceholder(inspected.past
                ? tr("There was no silence at that time.")
                : tr("No silence yet. Create one to see how it spreads to the other Alertmanagers."));
    }
    if (m_shownSpreadId != spread->id())
        selectStep(-1);
    m_shownSpreadId = spread->id();
    syncSelector(*spread);
    m_spreadCard->setPlaceholder({});
    m_spreadCard->setTitle(tr("How the %1 spread").arg(updateKindText(spread->updateKind)));
    m_spreadCard->setSubtitle(QString::fromStdString(spread->description));
    m_figure = buildSpreadFigure(*spread, *inspected.snapshot, moment, m_gossipSettings, m_estimates);
    m_spreadChart->show(m_figure);
    m_spreadTable->show(m_figure.table());
    if (m_spreadTable->currentIndex().row() != m_spreadChart->currentStep())
        m_spreadTable->setCurrentRow(m_spreadChart->currentStep());
    const auto& colors = Theme::instance().colors();
    QList<FigureCard::LegendEntry> legend{{LegendLabel::Swatch::Line, colors.lines.value(1), tr("measured")}};
    if (!m_figure.estimate.average.isEmpty()) {
        QColor band = colors.muted;
        band.setAlphaF(0.25F);
        legend << FigureCard::LegendEntry{LegendLabel::Swatch::DashedLine, colors.accentText, tr("expected on average")}
               << FigureCard::LegendEntry{LegendLabel::Swatch::Area, band, tr("95 % of cases")};
    }
    m_spreadCard->setLegend(legend);
    m_spreadCard->setSummary(m_figure.summary, m_figure.settingsText);
}

void FiguresPage::showCost(const InspectionTarget& inspected)
{
    // While the lab runs, recompute less often as the history grows: one more scrape hardly changes the result.
    const Time now = inspected.snapshot->now;
    const bool isRunning = !inspected.past && inspected.snapshot->speed > 0;
    if (isRunning && now > m_costComputedAt && now < m_costComputedAt + std::chrono::milliseconds{m_scrapes.size()})
        return;
    m_costComputedAt = isRunning ? now : zeroTime;
    m_cost = m_scrapes.costAt(now, m_labStartedAt);
    m_costCard->setVisible(std::ranges::any_of(
        inspected.snapshot->nodes, [](const auto& node) { return node.kind == lab::NodeKind::Prometheus; }));
    if (m_cost.isEmpty()) {
        m_costCard->setSubtitle({});
        return m_costCard->setPlaceholder(tr("No target has been scraped by two servers yet."));
    }
    m_costCard->setPlaceholder({});
    const auto subtitle = m_cost.targetCount == 1 ? tr("samples per second, %1 target every %2 s")
                                                  : tr("samples per second, %1 targets every %2 s");
    m_costCard->setSubtitle(subtitle.arg(m_cost.targetCount).arg(m_cost.interval));
    m_costChart->show(m_cost, m_labStartedAt);
    m_costTable->show(m_cost.table());
    QList<FigureCard::LegendEntry> legend;
    for (int server = 0; server < m_cost.servers.size(); ++server)
        legend << FigureCard::LegendEntry{LegendLabel::Swatch::Square, serverColor(server), m_cost.servers[server]};
    m_costCard->setLegend(legend);
    m_costCard->setSummary(m_cost.summary(), {});
}

void FiguresPage::setTablesOnly(bool tablesOnly)
{
    m_spreadCard->setChartHidden(tablesOnly);
    m_costCard->setChartHidden(tablesOnly);
}

void FiguresPage::jumpToStep(int step)
{
    if (step < 0 || step >= m_figure.steps.size())
        return;
    selectStep(step);
    Q_EMIT seekRequested(m_figure.steps[step].at, m_figure.steps[step].event);
}

void FiguresPage::openSilenceDialog()
{
    auto* dialog = new SilenceDialog(m_controller, m_alertmanager, window());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &SilenceDialog::created, this, &FiguresPage::changed);
    dialog->open();
}

} // namespace halab::app
