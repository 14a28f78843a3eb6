#include "gui/workspace/panes/evidence_pane.h"

#include "gui/inspector/pages/log_page.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/views/evidence/evidence_view.h"
#include "gui/workspace/panes/live_chart.h"
#include "tracking/delivery_tracker.h"

#include <QHBoxLayout>

namespace halab::app {

EvidencePane::EvidencePane(LabAccess& lab, const StateHistory& history, QWidget* parent)
    : QStackedWidget(parent)
    , m_lab(lab)
    , m_model(history.alerting())
    , m_lanes(new EvidenceView(history.scrapes(), this))
    , m_chartRow(new QWidget(this))
    , m_log(new LogPage(lab, this))
{
    (new QHBoxLayout(m_chartRow))->setContentsMargins(0, 0, 0, 0);
    for (auto* page : std::initializer_list<QWidget*>{m_lanes, m_chartRow, m_log})
        addWidget(page);
    connect(m_lanes, &LaneView::nodeSelected, this, &EvidencePane::nodeSelected);
}

void EvidencePane::addEvents(const lab::EventBatch& events)
{
    m_lanes->addEvents(*events);
    m_log->addEvents(events);
}

void EvidencePane::refreshLanes()
{
    if (m_lanes->isVisible())
        m_lanes->refresh();
}

void EvidencePane::clear()
{
    m_lanes->clear();
    m_log->clear();
    setCharts({});
    setPage(m_lanes, {});
}

void EvidencePane::setCharts(const std::vector<lab::StepChart>& charts)
{
    if (charts == m_chartDefinitions)
        return;
    m_chartDefinitions = charts;
    qDeleteAll(std::exchange(m_charts, {}));
    for (const auto& chart : charts) {
        m_charts << new LiveChart(m_lab, chart, m_chartRow);
        connect(m_charts.last(), &LiveChart::valuesChanged, this, [this] {
            for (auto* shown : std::as_const(m_charts))
                shown->shareAxisWith(m_charts);
        });
        static_cast<QHBoxLayout*>(m_chartRow->layout())->addWidget(m_charts.last(), 1);
    }
}

void EvidencePane::setPage(QWidget* page, const QString& title)
{
    if (std::exchange(m_title, title) == title)
        return;
    page->setAccessibleName(title);
    setCurrentWidget(page);
    Q_EMIT titleChanged(title);
}

void EvidencePane::showSnapshot(const lab::SnapshotPtr& snapshot, const TopologyState& state, const PastMomentPtr& past)
{
    using enum lab::StepEvidence;
    const auto evidence = state.parts.evidence;
    if (evidence == Samples || evidence == Pods) {
        m_lanes->showSnapshot(snapshot, state);
        setPage(m_lanes, evidence == Pods ? tr("Pods") : tr("Samples"));
    } else if (evidence == Charts && m_lab.snapshot()) { // a recording cannot answer queries
        setCharts(state.charts);
        for (auto* chart : std::as_const(m_charts))
            chart->showSnapshot(snapshot, state.stepStart);
        setPage(m_chartRow, tr("Charts"));
    } else if (evidence == Log) {
        const InspectionTarget target{.node = QString::fromStdString(state.parts.evidenceSubject),
            .view = nullptr,
            .snapshot = snapshot,
            .past = past,
            .deliveries = m_model.deliveries(),
            .gossip = m_model.gossip()};
        const auto title = tr("Log of %1").arg(sanitizeLabel(target.node));
        if (title != m_title)
            m_log->open(target);
        setPage(m_log, title);
        m_log->show(target);
    } else {
        setPage(m_lanes, {});
    }
}

} // namespace halab::app
